/**
 * Runs the shop on one machine. It stands in for what surrounds a real shop: a supervisor of
 * processes, a load balancer, a payment provider and a warehouse. You need not copy it.
 */
package shop.local;
