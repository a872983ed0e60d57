package io.gossip.spring.loadbalancer;

import io.gossip.spring.loadbalancer.calls.Call;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

/** The HTTP status of an answer, and what it says about the instance. Works without spring-web. */
final class AnswerStatus {

  /** The status of an answer that is not one of HTTP. */
  private static final int OK = 200;

  /** The status of an answer that the client could not read. */
  private static final int UNREADABLE = 0;

  private static final boolean WEB = isPresent("org.springframework.http.HttpStatusCode");
  private static final boolean WEB_MVC =
      isPresent("org.springframework.web.servlet.function.ServerResponse");

  private AnswerStatus() {}

  static int of(@Nullable Object answer) {
    return WEB ? Http.status(answer) : OK;
  }

  static Call.End end(int status) {
    return status == UNREADABLE ? Call.End.BROKEN : Call.End.ofStatus(status);
  }

  static String describe(int status) {
    return status == UNREADABLE ? "no answer" : "status " + status;
  }

  private static boolean isPresent(String type) {
    return ClassUtils.isPresent(type, AnswerStatus.class.getClassLoader());
  }

  /** A separate class, because the JVM loads some of these types before it runs any method. */
  private static final class Http {

    static int status(@Nullable Object answer) {
      if (answer instanceof ResponseData data) {
        HttpStatusCode status = data.getHttpStatus();
        return status == null ? OK : status.value();
      }
      if (WEB_MVC && answer instanceof ServerResponse routed) {
        return routed.statusCode().value();
      }
      // Blocking clients pass on the response itself only if they could not read its status.
      return answer instanceof ClientHttpResponse ? UNREADABLE : OK;
    }
  }
}
