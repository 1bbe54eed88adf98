<configuration>
  <!-- Decoders may warn of each input. -->
  <root level="OFF"/>
</configuration>
