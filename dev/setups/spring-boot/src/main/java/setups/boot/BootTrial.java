package setups.boot;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import setups.Trial;

/** The trial in a Spring Boot application, whose libraries are jars inside its jar. */
@SpringBootApplication
public class BootTrial implements CommandLineRunner {
  public static void main(String[] args) {
    SpringApplication.run(BootTrial.class, args).close();
  }

  @Override
  public void run(String... args) {
    Trial.main(args);
  }
}
