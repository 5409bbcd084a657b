package tallygate.baselines;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.jdbc.MySQL8JdbcCustomization;
import com.github.kagkarlsson.scheduler.task.FailureHandler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.time.Duration;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** Verifies a webhook, stores it with a task, and acknowledges it. db-scheduler delivers or books it, and retries. */
@SpringBootApplication
public class SpringService {
    /** As many calls at once as a route of the gateway makes by default. */
    static final int DELIVERY_THREADS = 64;

    private static final int RETRIES_MAX = 15;

    public static void main(String[] arguments) {
        SpringApplication.run(SpringService.class, arguments);
    }

    @Bean
    OneTimeTask<Void> deliveryTask(
            EventDelivery delivery, EventBooking booking, @Value("${webhooks.in-process}") boolean isInProcess) {
        Consumer<String> work = isInProcess ? booking::book : delivery::deliver;
        return Tasks.oneTime("deliver")
                .onFailure(FailureHandler.<Void>maxRetries(RETRIES_MAX)
                        .withBackoff(Duration.ofSeconds(1), 2)
                        .thenRemove())
                .execute((instance, _) -> work.accept(instance.getId()));
    }

    /** Lock-and-fetch is db-scheduler's strategy for high throughput. The proxy lets scheduling join a transaction. */
    @Bean(initMethod = "start", destroyMethod = "stop")
    @DependsOnDatabaseInitialization
    Scheduler scheduler(DataSource database, OneTimeTask<Void> deliveryTask) {
        return Scheduler.create(new TransactionAwareDataSourceProxy(database), deliveryTask)
                .jdbcCustomization(new MySQL8JdbcCustomization(true))
                .pollUsingLockAndFetch(1.0, 4.0)
                .pollingInterval(Duration.ofMillis(100))
                .threads(DELIVERY_THREADS)
                .build();
    }
}
