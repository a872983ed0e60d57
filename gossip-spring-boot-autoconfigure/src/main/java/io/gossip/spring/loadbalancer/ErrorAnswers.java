package io.gossip.spring.loadbalancer;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

/** Recognises the answers with which an instance reports an error. Works without spring-web. */
final class ErrorAnswers {

  private static final boolean WEB = isPresent("org.springframework.http.HttpStatusCode");
  private static final boolean WEB_MVC =
      isPresent("org.springframework.web.servlet.function.ServerResponse");

  private ErrorAnswers() {}

  static boolean isError(@Nullable Object answer) {
    return WEB && Http.isError(answer);
  }

  private static boolean isPresent(String type) {
    return ClassUtils.isPresent(type, ErrorAnswers.class.getClassLoader());
  }

  /** A separate class, because the JVM loads some of these types before it runs any method. */
  private static final class Http {

    static boolean isError(@Nullable Object answer) {
      if (answer instanceof ResponseData data) {
        return isErrorStatus(data.getHttpStatus());
      }
      if (WEB_MVC && answer instanceof ServerResponse routed) {
        return isErrorStatus(routed.statusCode());
      }
      // Blocking clients pass on the response itself only if they could not read its status.
      return answer instanceof ClientHttpResponse;
    }

    private static boolean isErrorStatus(@Nullable HttpStatusCode status) {
      return status != null
          && (status.is5xxServerError() || status.isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS));
    }
  }
}
