package orders

import io.gossip.spring.event.MemberJoinedEvent
import io.gossip.spring.message.ClusterMessage
import io.gossip.spring.message.ClusterMessages
import org.springframework.boot.ApplicationRunner
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.cloud.client.loadbalancer.LoadBalanced
import org.springframework.context.annotation.Bean
import org.springframework.context.event.EventListener
import org.springframework.web.client.RestClient
import org.springframework.web.client.body

@JvmRecord @ClusterMessage("order-placed") data class OrderPlaced(val fruit: String)

/** An application in Kotlin, whose classes are final. It calls, publishes and listens. */
@SpringBootApplication(proxyBeanMethods = false)
class Orders {

  @Bean @LoadBalanced fun restClientBuilder() = RestClient.builder()

  @Bean
  fun call(builder: RestClient.Builder, messages: ClusterMessages) = ApplicationRunner {
    println("answer: " + builder.build().get().uri("http://partner/name").retrieve().body<String>())
    messages.publish(OrderPlaced("apple"))
  }

  @EventListener fun on(order: OrderPlaced) = println("ordered: ${order.fruit}")

  @EventListener fun on(event: MemberJoinedEvent) = println("joined: ${event.member().id()}")
}

fun main(args: Array<String>) {
  runApplication<Orders>(*args)
}
