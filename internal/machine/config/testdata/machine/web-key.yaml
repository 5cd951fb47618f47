web: {listen: "0.0.0.0:443", certificate: chain.pem}
