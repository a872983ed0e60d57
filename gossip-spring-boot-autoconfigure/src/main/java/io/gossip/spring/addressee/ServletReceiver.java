package io.gossip.spring.addressee;

import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.lane.Lane;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Reads the addressee and the lane of each request of a servlet application, before all other
 * filters.
 */
@Fallback
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class ServletReceiver extends FilterRegistrationBean<Filter>
    implements PriorityOrdered, SmartInitializingSingleton {

  /** The status UNAVAILABLE of gRPC. */
  private static final String UNAVAILABLE = "14";

  private final SingletonSupplier<AddresseeCheck> check;

  /**
   * Creates the registration.
   *
   * @param check is asked for later, because the web server is created before all other beans
   */
  public ServletReceiver(ObjectProvider<AddresseeCheck> check) {
    this.check = SingletonSupplier.of((Supplier<AddresseeCheck>) check::getObject);
    setName("gossipServletReceiver");
    setFilter(new Checking(this.check));
    setOrder(HIGHEST_PRECEDENCE);
    setDispatcherTypes(EnumSet.allOf(DispatcherType.class));
  }

  @Override
  public void afterSingletonsInstantiated() {
    check.obtain().announce(Addressee.Server.WEB);
  }

  private record Checking(SingletonSupplier<AddresseeCheck> check) implements Filter {

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      if (!(request instanceof HttpServletRequest http)
          || http.getHeader(Addressee.HEADER) == null) {
        inLane(request, response, chain);
        return;
      }
      Addressee addressee = new Addressee(http.getHeader(Addressee.HEADER));
      if (http.getDispatcherType() == DispatcherType.REQUEST
          && check.obtain().refuses(addressee, () -> socketOf(http))) {
        refuse(addressee, http, (HttpServletResponse) response);
      } else {
        MemberCalls calls = check.obtain().calls();
        calls.begin();
        try {
          inLane(new WithoutHeader(http, Addressee.HEADER), response, chain);
        } finally {
          calls.end();
        }
      }
    }

    private void inLane(ServletRequest request, ServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      if (!(request instanceof HttpServletRequest http) || http.getHeader(Lane.HEADER) == null) {
        chain.doFilter(request, response);
        return;
      }
      String lane = check.obtain().lanes().read(http.getHeader(Lane.HEADER));
      String former = Lane.swap(lane);
      try {
        chain.doFilter(lane == null ? new WithoutHeader(http, Lane.HEADER) : http, response);
      } finally {
        Lane.swap(former);
      }
    }
  }

  private static @Nullable WebAddress socketOf(ServletRequest request) {
    String host = request.getLocalAddr();
    return host == null ? null : new WebAddress(host, request.getLocalPort());
  }

  private static void refuse(
      Addressee addressee, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setHeader(
        Addressee.REFUSED, addressee.mark(request.getMethod(), request.getRequestURI()));
    String type = request.getContentType();
    if (type != null && type.startsWith("application/grpc")) {
      response.setContentType(type);
      response.setHeader("grpc-status", UNAVAILABLE);
      response.setHeader("grpc-message", AddresseeCheck.REFUSAL);
    } else {
      response.setStatus(Addressee.STATUS); // sendError would run the application's error page
      response.setContentType("text/plain");
      response.getWriter().write(AddresseeCheck.REFUSAL);
    }
  }

  private static final class WithoutHeader extends HttpServletRequestWrapper {

    private final String hidden;

    WithoutHeader(HttpServletRequest request, String hidden) {
      super(request);
      this.hidden = hidden;
    }

    @Override
    public @Nullable String getHeader(String name) {
      return hides(name) ? null : super.getHeader(name);
    }

    @Override
    public Enumeration<String> getHeaders(String name) {
      return hides(name) ? Collections.emptyEnumeration() : super.getHeaders(name);
    }

    @Override
    public Enumeration<String> getHeaderNames() {
      List<String> names = Collections.list(super.getHeaderNames());
      names.removeIf(this::hides);
      return Collections.enumeration(names);
    }

    private boolean hides(String name) {
      return hidden.equalsIgnoreCase(name) && !(hidden.equals(Addressee.HEADER) && isSigned());
    }

    private boolean isSigned() {
      return Collections.list(super.getHeaderNames()).stream()
          .flatMap(other -> Collections.list(super.getHeaders(other)).stream())
          .anyMatch(Addressee::isNamedIn);
    }
  }
}
