package io.gossip.spring.owner;

import io.gossip.GossipNode;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.loadbalancer.KeyRouting;
import io.gossip.spring.loadbalancer.RequestCookies;
import io.gossip.spring.service.GossipServices;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;

/** Where the calls to each service have their keys: in a function, a header or a cookie. */
@ConditionalOnClass({LoadBalancerClientFactory.class, HttpHeaders.class})
@ConditionalOnBean(GossipNode.class)
public final class CallKeys implements KeyRouting.Source {

  /** What HTTP allows in the name of a header or cookie. */
  private static final Pattern TOKEN = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");

  private final List<CallKey> keys = new ArrayList<>();
  private final GossipServices services;

  /**
   * Collects the application's beans and properties.
   *
   * @throws InvalidGossipPropertyException if no header or cookie can have a configured name
   */
  public CallKeys(ObjectProvider<CallKey> beans, Environment environment, GossipServices services) {
    GossipOwnersProperties properties =
        Binder.get(environment).bindOrCreate("gossip.owners", GossipOwnersProperties.class);
    this.services = services;
    for (CallKey bean : beans.orderedStream().toList()) {
      keys.add(
          new CallKey(bean.serviceId(), request -> bean.function().apply(withCookies(request))));
    }
    properties
        .header()
        .forEach((service, name) ->
            add("header", service, name, request -> header(request, name.strip())));
    properties
        .cookie()
        .forEach((service, name) ->
            add(
                "cookie",
                service,
                name,
                request -> RequestCookies.uniform(request).getFirst(name.strip())));
  }

  @Override
  public @Nullable KeyRouting of(String service) {
    List<Function<RequestData, @Nullable String>> sources = new ArrayList<>();
    for (CallKey key : keys) {
      if (plain(key.serviceId()).equalsIgnoreCase(plain(service))) {
        sources.add(key.function());
      }
    }
    return sources.isEmpty()
        ? null
        : new OwnerRouting(service, sources, () -> services.peek().instances(service));
  }

  private void add(
      String kind, String service, String name, Function<RequestData, @Nullable String> read) {
    if (name.isBlank()) {
      return; // so that a profile can take a setting back
    }
    if (!TOKEN.matcher(name.strip()).matches()) {
      throw new InvalidGossipPropertyException(
          "gossip.owners." + kind + "." + service,
          name,
          "must be the name of one " + kind + " (a CallKey bean can combine several)");
    }
    keys.add(new CallKey(service, read));
  }

  private static RequestData withCookies(RequestData request) {
    return new RequestData(
        request.getHttpMethod(),
        request.getUrl(),
        request.getHeaders(),
        RequestCookies.uniform(request),
        request.getAttributes());
  }

  private static @Nullable String header(RequestData request, String name) {
    return request.getHeaders() == null ? null : request.getHeaders().getFirst(name);
  }

  /** The name of an environment variable cannot have the hyphens of a service. */
  private static String plain(String service) {
    return service.replace("-", "").replace(".", "");
  }
}
