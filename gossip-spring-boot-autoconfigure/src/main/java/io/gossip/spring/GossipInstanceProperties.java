package io.gossip.spring;

import io.gossip.spring.service.ServiceStatus;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the service that the application offers, in {@code gossip.instance.*}.
 *
 * @param register Whether to announce this application as a service instance. If not, it is a
 *     member that cannot be called.
 * @param serviceId Name of the service. Must be a valid host name. The name of the application
 *     unless set.
 * @param instanceId Id of this instance. The id of the node unless set.
 * @param host Host to announce. The address in server.address, or the announced address of the
 *     node, unless set.
 * @param port Port to announce. The port of the web server unless set.
 * @param scheme Scheme to announce: http or https. Depends on server.ssl unless set.
 * @param secure Whether to announce https. Has no effect if a scheme is set.
 * @param ports Further ports by name, for example grpc or rsocket.
 * @param zone Zone in which the application runs. spring.cloud.loadbalancer.zone unless set.
 * @param region Region in which the application runs.
 * @param weight Share of the calls and of the keys, relative to other instances. With 0, no caller
 *     calls the instance.
 * @param version Version of the application. The version in the build information unless set.
 * @param lane Lane of this instance. It then gets only requests whose header Gossip-Lane has this
 *     name.
 * @param metadata Further metadata to announce. Replaces automatic metadata with the same key.
 * @param autoMetadata Whether to announce where the management endpoints are.
 * @param initialStatus Status until the readiness of the application is known: starting, up or
 *     out-of-service.
 */
@ConfigurationProperties("gossip.instance")
public record GossipInstanceProperties(
    @DefaultValue("true") boolean register,
    @Nullable String serviceId,
    @Nullable String instanceId,
    @Nullable String host,
    @Nullable Integer port,
    @Nullable String scheme,
    @Nullable Boolean secure,
    @DefaultValue Map<String, Integer> ports,
    @Nullable String zone,
    @Nullable String region,
    @DefaultValue("1") int weight,
    @Nullable String version,
    @Nullable String lane,
    @DefaultValue Map<String, String> metadata,
    @DefaultValue("true") boolean autoMetadata,
    @DefaultValue("starting") ServiceStatus initialStatus) {}
