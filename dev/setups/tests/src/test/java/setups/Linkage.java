package setups;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Finds what would throw a {@link LinkageError} on a class path, without running it: missing
 * classes and members, members that are private or of another kind, and abstract methods that a
 * class lacks. It does not see reflection, and leaves the members of the JDK to the compiler.
 */
public final class Linkage implements AutoCloseable {
  private final URLClassLoader files;
  private final Map<String, Optional<Declared>> declared = new HashMap<>();
  private final Set<String> faults = new TreeSet<>();

  /** A class, with the access flags of its members by name and descriptor. */
  private record Declared(int access, List<String> parents, Map<String, Integer> members) {}

  public Linkage(List<String> classPath) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String jar : classPath) {
      urls.add(Path.of(jar).toUri().toURL());
    }
    files = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  /** Returns one line for each fault in the classes of a jar. */
  public List<String> faultsOf(String jar) throws IOException {
    faults.clear();
    try (ZipFile zip = new ZipFile(jar)) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.getName().endsWith(".class")) {
          ClassNode user = read(zip.getInputStream(entry), ClassReader.SKIP_DEBUG);
          checkInheritance(user);
          user.methods.forEach(method -> checkMethod(user.name, method));
        }
      }
    }
    return List.copyOf(faults);
  }

  private void checkInheritance(ClassNode user) {
    for (String parent : parentsOf(user)) {
      int kind = parent.equals(user.superName) ? 0 : ACC_INTERFACE;
      if (exists(user.name, Type.getObjectType(parent))
          && (find(parent).orElseThrow().access() & (ACC_FINAL | ACC_INTERFACE)) != kind) {
        fault(user.name, "cannot extend", parent);
      }
    }
    if (has(user.access, ACC_ABSTRACT)) {
      return;
    }
    Map<String, Boolean> isImplemented = new HashMap<>();
    for (String ancestor : ancestry(user.name)) {
      membersOf(ancestor)
          .forEach((member, access) ->
              isImplemented.merge(member, !has(access, ACC_ABSTRACT), Boolean::logicalOr));
    }
    isImplemented.values().removeIf(it -> it);
    isImplemented.keySet().forEach(member -> fault(user.name, "does not implement", member));
  }

  private void checkMethod(String user, MethodNode method) {
    exists(user, Type.getReturnType(method.desc));
    List.of(Type.getArgumentTypes(method.desc)).forEach(type -> exists(user, type));
    method.tryCatchBlocks.stream()
        .filter(block -> block.type != null)
        .forEach(block -> exists(user, Type.getObjectType(block.type)));
    for (AbstractInsnNode step : method.instructions) {
      int code = step.getOpcode();
      if (step instanceof MethodInsnNode call) {
        checkMember(user, call.owner, call.name + call.desc, code == Opcodes.INVOKESTATIC);
        if (find(call.owner)
            .filter(it -> has(it.access(), ACC_INTERFACE) != call.itf)
            .isPresent()) {
          fault(user, "confuses class and interface in", call.owner);
        }
      } else if (step instanceof FieldInsnNode field) {
        boolean isStatic = code == Opcodes.GETSTATIC || code == Opcodes.PUTSTATIC;
        checkMember(user, field.owner, field.name + field.desc, isStatic);
      } else if (step instanceof TypeInsnNode type) {
        exists(user, Type.getObjectType(type.desc));
      } else if (step instanceof LdcInsnNode constant && constant.cst instanceof Type type) {
        exists(user, type);
      } else if (step instanceof InvokeDynamicInsnNode lambda) {
        exists(user, Type.getReturnType(lambda.desc));
        for (Object argument : lambda.bsmArgs) {
          if (argument instanceof Handle target) {
            boolean isStatic = target.getTag() == Opcodes.H_INVOKESTATIC;
            checkMember(user, target.getOwner(), target.getName() + target.getDesc(), isStatic);
          }
        }
      }
    }
  }

  private void checkMember(String user, String owner, String member, boolean isStatic) {
    if (owner.startsWith("java/")
        || owner.startsWith("[")
        || !exists(user, Type.getObjectType(owner))) {
      return;
    }
    for (String ancestor : member.startsWith("<init>") ? Set.of(owner) : ancestry(owner)) {
      Integer access = membersOf(ancestor).get(member);
      if (access != null
          && has(access, ACC_STATIC) == isStatic
          && (!has(access, ACC_PRIVATE) || outermost(ancestor).equals(outermost(user)))) {
        return;
      }
    }
    fault(user, "needs", owner + "." + member);
  }

  private boolean exists(String user, Type type) {
    Type element = type.getSort() == Type.ARRAY ? type.getElementType() : type;
    if (element.getSort() == Type.OBJECT && find(element.getInternalName()).isEmpty()) {
      fault(user, "needs", element.getInternalName());
      return false;
    }
    return true;
  }

  private void fault(String user, String verb, String object) {
    faults.add((outermost(user) + " " + verb + " " + object).replace('/', '.'));
  }

  /** Returns a class and all that it inherits from. */
  private Set<String> ancestry(String name) {
    Set<String> all = new LinkedHashSet<>(List.of(name));
    find(name).ifPresent(it -> it.parents().forEach(parent -> all.addAll(ancestry(parent))));
    return all;
  }

  private Map<String, Integer> membersOf(String name) {
    return find(name).map(Declared::members).orElse(Map.of());
  }

  private Optional<Declared> find(String name) {
    return declared.computeIfAbsent(
        name,
        it -> Optional.ofNullable(files.getResourceAsStream(it + ".class")).map(Linkage::declared));
  }

  private static Declared declared(InputStream bytes) {
    ClassNode type = read(bytes, ClassReader.SKIP_CODE);
    Map<String, Integer> members = new HashMap<>();
    type.methods.forEach(method -> members.put(method.name + method.desc, method.access));
    type.fields.forEach(field -> members.put(field.name + field.desc, field.access));
    return new Declared(type.access, parentsOf(type), members);
  }

  private static ClassNode read(InputStream bytes, int options) {
    try (bytes) {
      ClassNode type = new ClassNode();
      new ClassReader(bytes).accept(type, options);
      return type;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static List<String> parentsOf(ClassNode type) {
    List<String> parents = new ArrayList<>(type.interfaces);
    Optional.ofNullable(type.superName).ifPresent(parents::add);
    return parents;
  }

  private static String outermost(String name) {
    return name.split("\\$", 2)[0];
  }

  private static boolean has(int access, int flag) {
    return (access & flag) != 0;
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
