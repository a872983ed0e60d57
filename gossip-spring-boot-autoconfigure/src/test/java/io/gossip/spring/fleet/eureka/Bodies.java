package io.gossip.spring.fleet.eureka;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Registrations as clients send them. */
final class Bodies {
  private Bodies() {}

  /** Later fields, which are written with single quotes, replace earlier ones. */
  static String of(String app, String id, int port, String... more) {
    String fields =
        String.format(
            Locale.ROOT,
            "'app':'%s','instanceId':'%s','hostName':'127.0.0.1','ipAddr':'127.0.0.1','vipAddress':'%s','port':{'$':%d,'@enabled':'true'},'dataCenterInfo':{'name':'MyOwn'}",
            app,
            id,
            app,
            port);
    return Stream.concat(Stream.of(fields), Stream.of(more))
        .collect(Collectors.joining(",", "{'instance':{", "}}"))
        .replace('\'', '"');
  }
}
