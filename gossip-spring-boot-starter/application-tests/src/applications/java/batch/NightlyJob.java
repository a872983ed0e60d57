package batch;

import common.Calls;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.core.step.tasklet.Tasklet;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;

/** A job of Spring Batch that calls the partner. Nothing here closes its context or its process. */
@SpringBootApplication
public class NightlyJob {

  public static void main(String[] args) {
    SpringApplication.run(NightlyJob.class, args);
  }

  @Bean
  Job job(JobRepository repository, DiscoveryClient discovery) {
    Tasklet call =
        (contribution, chunk) -> {
          Calls.printName(discovery.getInstances("partner").get(0).getUri());
          return RepeatStatus.FINISHED;
        };
    return new JobBuilder("nightly", repository)
        .start(new StepBuilder("call", repository).tasklet(call).build())
        .build();
  }
}
