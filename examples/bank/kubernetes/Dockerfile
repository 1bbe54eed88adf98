# In examples/bank:
#   mvn -Pkubernetes -DskipTests package
#   docker build -f kubernetes/Dockerfile -t bank:1 .
FROM eclipse-temurin:17-jre

# The preStop hook calls curl.
RUN apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*

COPY target/kubernetes/lib /app/lib
COPY target/kubernetes/bank-1.jar /app/
USER 10001:10001

# No shell in between, so that the JVM gets SIGTERM. Half of the memory is left to LevelDB and the page cache.
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=50", "-XX:+ExitOnOutOfMemoryError", "-cp", "/app/bank-1.jar:/app/lib/*", "bank.Pod"]
