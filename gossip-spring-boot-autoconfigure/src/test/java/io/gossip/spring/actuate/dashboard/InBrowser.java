package io.gossip.spring.actuate.dashboard;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Marks tests of the dashboard in a real browser. They can have the {@link Browser} and a {@link
 * Scene} as parameters. Without a browser, they are skipped, and a warning says how to install one.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@Timeout(120)
@ExtendWith(InBrowser.Extension.class)
@interface InBrowser {

  /**
   * Keeps one browser for all test classes of a process, and creates a {@link Scene} for each test.
   */
  final class Extension
      implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(InBrowser.class);

    @Override
    public void beforeAll(ExtensionContext context) {
      browser(context); // skips here; if it were missing as a parameter, the test would fail
    }

    @Override
    public void beforeEach(ExtensionContext context) {
      browser(context).errorsAndWarnings(); // removes those of the previous test
    }

    @Override
    public void afterEach(ExtensionContext context) {
      Browser browser = browser(context);
      browser.open(URI.create("about:blank"));
      browser.resetEmulation();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      Class<?> type = parameter.getParameter().getType();
      return type == Browser.class || type == Scene.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Browser.class
          ? browser(context)
          : context.getStore(NAMESPACE).computeIfAbsent(Scene.class);
    }

    /**
     * Returns the browser of this process. It belongs to the launcher session: where classes run
     * one by one, each class has its own root context.
     */
    private static Browser browser(ExtensionContext context) {
      return context
          .getStore(StoreScope.LAUNCHER_SESSION, NAMESPACE)
          .computeIfAbsent(Browser.class, key -> Browser.start(), Browser.class);
    }
  }
}
