cluster: { electionTimeout: 5 }
