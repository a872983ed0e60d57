package io.gossip.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Creates a {@link Lab} for each test that has one as a parameter, on machines where that is
 * possible.
 */
final class LabExtension
    implements ExecutionCondition, ParameterResolver, TestExecutionExceptionHandler {

  private static final Namespace NAMESPACE = Namespace.create(LabExtension.class);

  /** The open laboratories, which must be closed if the JVM is stopped in the middle of a test. */
  private static final Set<Lab> OPEN = ConcurrentHashMap.newKeySet();

  /** Finds out once whether hosts can be created on this machine. */
  private static final class Machine {
    static final @Nullable String OBSTACLE = prepare();

    private static @Nullable String prepare() {
      if (!Files.isDirectory(Path.of("/proc/self/ns"))) {
        return "only Linux has network namespaces";
      }
      String probe = Namespaces.prefix() + "probe";
      try {
        Namespaces.removeLeftovers();
        Namespaces.create(probe);
        Command.run("ip", "netns", "exec", probe, "nft", "table inet probe");
      } catch (RuntimeException e) {
        return "no hosts can be made, which takes root and Debian's iproute2 and nftables: "
            + e.getMessage();
      } finally {
        Namespaces.remove(probe);
      }
      Runtime.getRuntime().addShutdownHook(new Thread(() -> OPEN.forEach(Lab::close)));
      return null;
    }
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    String obstacle = Machine.OBSTACLE;
    return obstacle == null
        ? ConditionEvaluationResult.enabled("hosts can be made")
        : ConditionEvaluationResult.disabled(obstacle);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Lab.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context.getStore(NAMESPACE).computeIfAbsent(Lab.class, key -> open(context), Lab.class);
  }

  /** Opens a laboratory. The store closes it after the test. */
  private static Lab open(ExtensionContext context) {
    String scenario =
        context.getRequiredTestClass().getSimpleName()
            + "."
            + context.getRequiredTestMethod().getName();
    if (context.getParent().flatMap(ExtensionContext::getTestMethod).isPresent()) {
      scenario += "." + context.getDisplayName().replaceAll("\\W+", "-"); // one of several runs
    }
    Lab lab = new Lab(Path.of("target", "lab", scenario));
    OPEN.add(lab);
    return lab;
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    Lab lab = context.getStore(NAMESPACE).get(Lab.class, Lab.class);
    if (lab == null || failure instanceof TestAbortedException) {
      throw failure;
    }
    throw new AssertionError(failure.getMessage() + lab.failureDetails(), failure);
  }
}
