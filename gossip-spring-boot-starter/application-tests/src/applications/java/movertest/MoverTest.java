package movertest;

import mover.Mover;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestContextManager;

/** Starts the context of a test as JUnit would, and prints the setting of the Config Server. */
@SpringBootTest(classes = Mover.class)
public class MoverTest {

  public static void main(String[] args) {
    TestContextManager test = new TestContextManager(MoverTest.class);
    String colour =
        test.getTestContext().getApplicationContext().getEnvironment().getProperty("colour");
    System.out.println("The test has the colour " + colour);
  }
}
