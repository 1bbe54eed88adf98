# In examples/bank:
#   mvn -Pkubernetes package
#   docker build -f kubernetes/Dockerfile -t bank:1 .
FROM eclipse-temurin:25-jre

# The operator's command: kubectl exec bank-0 -- troupe status
COPY kubernetes/troupe /usr/local/bin/troupe
COPY target/kubernetes/troupe.jar /usr/local/lib/troupe.jar

COPY target/kubernetes/lib /app/lib
COPY target/kubernetes/bank-1.jar /app/bank-1.jar

# A class data archive makes each start quicker. It fits only this JDK and these jars, so it is made here.
RUN ["java", "-XX:DumpLoadedClassList=/app/bank.classes", "-cp", "/app/bank-1.jar", "bank.Training"]
RUN ["java", "-Xshare:dump", "-XX:SharedClassListFile=/app/bank.classes", "-XX:SharedArchiveFile=/app/bank.jsa", "-Xlog:cds=error", "-cp", "/app/bank-1.jar"]
USER 10001:10001

# No shell in between, so that the JVM gets SIGTERM. Half of the memory is left to RocksDB, LevelDB and the page cache.
# The pod has no CPU limit, so the JVM would otherwise count all cores of the machine.
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=50", "-XX:+UseG1GC", "-XX:ActiveProcessorCount=4", "-XX:+ExitOnOutOfMemoryError", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-XX:SharedArchiveFile=/app/bank.jsa", "-XX:+VerifySharedSpaces", "-Xlog:cds*=off", "-Xlog:aot*=off", "-cp", "/app/bank-1.jar", "bank.Pod"]
