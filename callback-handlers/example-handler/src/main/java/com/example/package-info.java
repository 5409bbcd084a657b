/**
 * A shop's logic in Tallygate's worker pool: orders, points and coupons in one transaction, and a slow notification.
 */
@NullMarked
package com.example;

import org.jspecify.annotations.NullMarked;
