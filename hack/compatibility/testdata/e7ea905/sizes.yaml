slots: 8
targetRequests: 6
