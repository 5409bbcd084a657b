package tallygate.example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class ExampleShop {
    public static void main(String[] args) {
        SpringApplication.run(ExampleShop.class, args);
    }
}
