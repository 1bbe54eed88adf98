/**
 * Runs the shop on one machine. It stands in for what surrounds a real shop: a supervisor of
 * processes, a load balancer, and the warehouse that gets the orders. You need not copy it.
 */
package shop.local;
