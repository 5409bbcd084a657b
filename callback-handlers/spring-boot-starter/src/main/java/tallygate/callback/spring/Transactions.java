package tallygate.callback.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs work on the connection that MyBatis, JdbcTemplate and JPA use in the same transaction. */
record Transactions(PlatformTransactionManager manager, DataSource database) {
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection, TransactionStatus status) throws SQLException;
    }

    /** @param name of the transaction manager; empty for the primary one */
    static Transactions of(BeanFactory beans, String name) {
        PlatformTransactionManager manager = name.isEmpty()
                ? beans.getBean(PlatformTransactionManager.class)
                : beans.getBean(name, PlatformTransactionManager.class);
        // The managers for JDBC, JPA and Hibernate have this property, but no interface for it.
        var properties = new BeanWrapperImpl(manager);
        return properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource own
                ? new Transactions(manager, own)
                : new Transactions(manager, beans.getBean(DataSource.class));
    }

    /** Returns after the commit. */
    <T> T run(Work<T> work) {
        return Objects.requireNonNull(new TransactionTemplate(manager).execute(status -> {
            Connection connection = DataSourceUtils.getConnection(database);
            try {
                return work.run(connection, status);
            } catch (SQLException e) {
                throw new UncategorizedSQLException("Tallygate's guard", null, e);
            } finally {
                DataSourceUtils.releaseConnection(connection, database);
            }
        }));
    }
}
