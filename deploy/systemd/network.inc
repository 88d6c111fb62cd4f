PrivateNetwork=no
IPAddressDeny=
# Listing the machine's addresses, as libzmq and name lookups do, takes AF_NETLINK.
RestrictAddressFamilies=AF_INET AF_INET6 AF_NETLINK
