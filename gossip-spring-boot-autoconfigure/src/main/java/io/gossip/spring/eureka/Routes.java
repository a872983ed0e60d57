package io.gossip.spring.eureka;

import io.gossip.spring.service.PauseWatch;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Answers the requests of Eureka's protocol. Not thread-safe. */
final class Routes {

  /** Clients add slashes to URLs that end with one. */
  private static final Pattern PATH =
      Pattern.compile("/+eureka(?:/+v2)?/+(apps|s?vips|instances)(?:/+([^/]+)(?:/+([^/]+))?)?/*");

  private final MemberInstances members;
  private final PauseWatch pauses;

  Routes(MemberInstances members, PauseWatch pauses) {
    this.members = members;
    this.pauses = pauses;
  }

  static boolean onlyReads(HttpRequest request) {
    return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
  }

  Reply answer(HttpRequest request) {
    if (!onlyReads(request)) {
      return Reply.refusal(
          Outcome.UNSUPPORTED,
          "A gossip member takes no registrations or changes. Set eureka.client.register-with-eureka=false");
    }
    Matcher path = PATH.matcher(new QueryStringDecoder(request.uri()).rawPath());
    if (!path.matches()) {
      return Reply.refusal(
          Outcome.NOT_FOUND,
          "The URL of a client must end with /eureka. The list is at /eureka/apps");
    }
    String name;
    String id;
    try {
      name = decode(path.group(2));
      id = decode(path.group(3));
    } catch (IllegalArgumentException e) {
      return Reply.refusal(Outcome.MALFORMED, "Write a % in the path as %25");
    }
    String why =
        pauses.isCatchingUp()
            ? "This process was paused. Ask again in a few seconds"
            : members.whyIncomplete();
    if (why != null) {
      return Reply.refusal(Outcome.UNAVAILABLE, why);
    }
    Format format = Format.askedIn(request.headers());
    String resource = path.group(1);
    if (resource.equals("apps")) {
      return apps(name, id, format);
    }
    if (name.isEmpty() || !id.isEmpty()) {
      return Reply.NOT_FOUND;
    }
    return resource.equals("instances")
        ? instance(members.list().all(), name, format)
        : Reply.document(format, new InstanceList(members.list().ofApp(name)).in(format));
  }

  private Reply apps(String app, String id, Format format) {
    if (app.isEmpty()) {
      return Reply.document(format, members.list().in(format));
    }
    List<ListedInstance> instances = members.list().ofApp(app);
    if (!id.isEmpty()) {
      return instance(instances.stream(), id, format);
    }
    if (app.equals("delta")) {
      return Reply.document(format, format.write(InstanceList::writeDelta));
    }
    return instances.isEmpty()
        ? Reply.NOT_FOUND
        : Reply.document(format, format.write(out -> InstanceList.writeApp(out, instances)));
  }

  private static Reply instance(Stream<ListedInstance> among, String id, Format format) {
    return among
        .filter(each -> each.hasId(id))
        .findFirst()
        .map(found -> Reply.document(format, format.write(found::writeTo)))
        .orElse(Reply.NOT_FOUND);
  }

  private static String decode(@Nullable String part) {
    return part == null ? "" : StringUtils.uriDecode(part, StandardCharsets.UTF_8);
  }
}
