package tallygate.example;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;

/** The writes of the order sagas. In a larger shop each step is a service with a database of its own. */
@Mapper
interface SagaMapper {
    @Insert("INSERT INTO orders (order_no, currency, state) VALUES (#{order}, #{currency}, 'placed')")
    void placeOrder(String order, String currency);

    @Select("SELECT COUNT(*) > 0 FROM orders WHERE order_no = #{order}")
    boolean hasOrder(String order);

    @Update("UPDATE orders SET state = 'cancelled' WHERE order_no = #{order}")
    void cancelOrder(String order);

    @Update("UPDATE orders SET state = 'placed' WHERE order_no = #{order} AND state = 'cancelled'")
    boolean reopenOrder(String order);

    @Update("UPDATE orders SET state = 'shipped' WHERE order_no = #{order} AND state = 'placed'")
    boolean ship(String order);

    @Update("UPDATE stock SET available = available - #{quantity} WHERE goods = #{goods} AND available >= #{quantity}")
    boolean takeStock(String goods, int quantity);

    @Update("UPDATE coupon SET used_by = #{order} WHERE code = #{code} AND used_by IS NULL")
    boolean useCoupon(String code, String order);

    @Update("UPDATE coupon SET used_by = NULL WHERE used_by = #{order}")
    void returnCoupon(String order);

    @Update("UPDATE wallet SET balance_minor = balance_minor - #{amount} WHERE customer = #{customer} AND"
            + " balance_minor >= #{amount}")
    boolean debit(String customer, long amount);
}
