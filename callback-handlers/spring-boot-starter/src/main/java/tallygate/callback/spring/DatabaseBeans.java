package tallygate.callback.spring;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Finds the beans through which the application can write to a database: its data sources, their transaction managers,
 * and the templates, mappers and entity managers that use them. It creates no lazy bean.
 *
 * <p>The starter needs them to decide whether a failed call of the shop's code may be retried. A write to another data
 * source, or in another transaction, survives the rollback of the idempotency key, so a retry could book twice.
 * {@link TransactionWatch} therefore watches all of them during each call.
 */
final class DatabaseBeans {
    private static final ClassLoader LOADER = DatabaseBeans.class.getClassLoader();
    private static final boolean HAS_LISTENERS =
            ClassUtils.isPresent("org.springframework.transaction.TransactionExecutionListener", LOADER);

    /** The types that write to a data source, with the property that names it. */
    private static final Map<String, String> USERS = Map.of(
            "org.springframework.jdbc.support.JdbcAccessor", "dataSource",
            "org.apache.ibatis.session.SqlSessionFactory", "configuration.environment.dataSource",
            "jakarta.persistence.EntityManagerFactory", "dataSource");

    private final ListableBeanFactory beans;
    private final List<String> sourceNames;
    private final List<String> managerNames;

    DatabaseBeans(ListableBeanFactory beans) {
        this.beans = beans;
        this.sourceNames = names(DataSource.class);
        this.managerNames = names(PlatformTransactionManager.class);
    }

    private List<String> names(Class<?> type) {
        return List.of(beans.getBeanNamesForType(type, false, false));
    }

    private <T> Stream<T> created(List<String> names, Class<T> type) {
        return names.stream()
                .filter(name -> beans instanceof SingletonBeanRegistry registry && registry.containsSingleton(name))
                .map(beans::getBean)
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** The data sources to watch. Leaves out the proxies that only pass on another data source's transaction. */
    List<DataSource> dataSources() {
        Stream<Object> managed = created(managerNames, PlatformTransactionManager.class)
                .filter(ResourceTransactionManager.class::isInstance)
                .map(manager -> ((ResourceTransactionManager) manager).getResourceFactory());
        return Stream.concat(created(sourceNames, DataSource.class), managed)
                .filter(source -> source instanceof DataSource && !(source instanceof TransactionAwareDataSourceProxy))
                .map(DataSource.class::cast)
                .toList();
    }

    /**
     * Has the managers report each new transaction, so that its writes can be measured. Before Spring Boot 3.2 they
     * cannot, and every transaction besides the key's counts as a write.
     */
    void listenToManagers() {
        if (HAS_LISTENERS) {
            created(managerNames, PlatformTransactionManager.class).forEach(BeginListener::addTo);
        }
    }

    /**
     * Whether a template, a mapper or an entity manager writes to this data source directly. If none does, and a
     * receiver or saga participant names its transaction manager, the starter logs a warning at startup.
     */
    boolean isUsed(DataSource source) {
        return USERS.entrySet().stream()
                .filter(user -> ClassUtils.isPresent(user.getKey(), LOADER))
                .anyMatch(user -> created(names(ClassUtils.resolveClassName(user.getKey(), LOADER)), Object.class)
                        .anyMatch(bean -> uses(bean, user.getValue(), source)));
    }

    private static boolean uses(Object bean, String property, DataSource source) {
        var properties = new BeanWrapperImpl(bean);
        Object used = properties.isReadableProperty(property) ? properties.getPropertyValue(property) : null;
        return source.equals(
                used instanceof TransactionAwareDataSourceProxy proxy ? proxy.getTargetDataSource() : used);
    }
}
