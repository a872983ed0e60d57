package io.gossip.spring.loadbalancer.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.verify;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.web.client.RestClient;

@SpringJUnitConfig(AdvisedInterceptorTest.Application.class)
@ImportAutoConfiguration(LoadBalancerAutoConfiguration.class)
@TestPropertySource(properties = "spring.cloud.loadbalancer.retry.enabled=false")
class SpiedInterceptorTest {

  @MockitoSpyBean LoadBalancerInterceptor interceptor;

  @Test
  void aTestOfTheApplicationCanStubAndVerifySpringCloudsInterceptor() throws IOException {
    doReturn(new MockClientHttpResponse(new byte[0], HttpStatus.ACCEPTED))
        .when(interceptor)
        .intercept(any(), any(), any());
    RestClient client = RestClient.builder().requestInterceptor(interceptor).build();

    assertThat(client.get().uri("http://stock/").retrieve().toBodilessEntity().getStatusCode())
        .isEqualTo(HttpStatus.ACCEPTED);
    verify(interceptor).intercept(any(), any(), any());
  }
}
