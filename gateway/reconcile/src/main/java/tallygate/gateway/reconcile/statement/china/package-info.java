/** The daily bills of WeChat Pay, Alipay and UnionPay. */
@NullMarked
package tallygate.gateway.reconcile.statement.china;

import org.jspecify.annotations.NullMarked;
