package container;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import org.apache.catalina.Context;
import org.apache.catalina.Lifecycle;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.ContextConfig;
import org.apache.catalina.startup.Tomcat;

/**
 * A Tomcat that runs one unpacked WAR at {@code /shop}. Each line on the standard input ends one of
 * its waits, which stand for slow starts of other code.
 */
public final class Container {

  private static final Scanner INPUT = new Scanner(System.in);

  /** Takes the folder of the WAR, and the port. */
  public static void main(String[] args) throws LifecycleException, InterruptedException {
    Tomcat tomcat = new Tomcat();
    tomcat.setPort(Integer.parseInt(args[1]));
    tomcat.getConnector().setProperty("address", System.getProperty("server.address"));
    tomcat.getHost().addChild(war(args[0]));
    tomcat.getEngine().addLifecycleListener(event -> waitAt(event.getType(), "other applications"));
    tomcat.start();

    await("the removal");
    ReferenceQueue<ClassLoader> collected = new ReferenceQueue<>();
    WeakReference<ClassLoader> loader = new WeakReference<>(remove(tomcat), collected);
    await("the next deployment");
    tomcat.getHost().addChild(war(args[0]));
    // Not earlier: a cache of the JDK may keep the class of the last record that was compared.
    for (int i = 0; i < 30 && !loader.refersTo(null); i++) {
      System.gc();
      collected.remove(1_000); // meanwhile another thread finalizes Netty's allocator
    }
    System.out.println("classes left: " + !loader.refersTo(null));
    await("the end");
  }

  private static ClassLoader remove(Tomcat tomcat) throws InterruptedException {
    Context war = (Context) tomcat.getHost().findChild("/shop");
    ClassLoader loader = war.getLoader().getClassLoader();
    tomcat.getHost().removeChild(war);
    System.out.println("threads left: " + threadsOf(loader));
    return loader;
  }

  private static Context war(String folder) {
    Context context = new StandardContext();
    context.setPath("/shop");
    context.setDocBase(folder);
    context.addLifecycleListener(new ContextConfig());
    return context;
  }

  /** Returns the threads of a class loader that do not end within seconds. */
  private static List<String> threadsOf(ClassLoader loader) throws InterruptedException {
    List<String> names = new ArrayList<>();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getContextClassLoader() == loader) {
        thread.join(10_000);
        if (thread.isAlive()) {
          names.add(thread.getName());
        }
      }
    }
    return names;
  }

  private static void waitAt(String event, String what) {
    if (event.equals(Lifecycle.AFTER_START_EVENT)) {
      await(what);
    }
  }

  private static void await(String what) {
    System.out.println("waits for " + what);
    INPUT.nextLine();
  }
}
