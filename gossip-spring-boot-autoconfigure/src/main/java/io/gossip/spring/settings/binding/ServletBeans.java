package io.gossip.spring.settings.binding;

import org.springframework.util.ClassUtils;

/** Recognizes servlets and filters, also where the servlet API is missing. */
public final class ServletBeans {

  private ServletBeans() {}

  /** Returns whether a servlet container would keep an instance, and call its {@code init}. */
  public static boolean isServletOrFilter(Class<?> type) {
    return ClassUtils.getAllInterfacesForClassAsSet(type).stream()
        .anyMatch(each -> each.getName().matches("jakarta\\.servlet\\.(Filter|Servlet)"));
  }
}
