<!-- A Mermaid diagram. Its text stands in its place until the diagram is drawn. -->
<script>
import { useData, withBase } from 'vitepress'
import { nextTick, onMounted, ref, watch } from 'vue'

/** A diagram that would have to shrink further is scrolled, so that its labels stay readable. */
const SMALLEST_SCALE = 0.6

let loading
let drawings = 0

/** Mermaid is large, so only pages with a diagram load it. */
function loadMermaid() {
  loading ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: withBase('/mermaid.js'), onload, onerror }))
  })
  return loading.then(() => window.mermaid)
}
</script>

<script setup>
const props = defineProps({ encoded: String })
const text = decodeURIComponent(props.encoded)
const { isDark } = useData()
const svg = ref('')
const frame = ref()

async function draw() {
  const mermaid = await loadMermaid()
  mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral' })
  svg.value = (await mermaid.render(`diagram-${drawings++}`, text)).svg
  await nextTick()
  const drawing = frame.value?.firstElementChild
  if (drawing) drawing.style.minWidth = `${drawing.viewBox.baseVal.width * SMALLEST_SCALE}px`
}

onMounted(draw)
watch(isDark, draw)
</script>

<template>
  <div v-if="svg" ref="frame" class="diagram" v-html="svg" />
  <pre v-else class="diagram">{{ text }}</pre>
</template>
