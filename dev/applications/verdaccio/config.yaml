listen: 0.0.0.0:8080
storage: ./storage
auth:
  htpasswd:
    file: ./htpasswd
    algorithm: bcrypt
    rounds: 4
packages:
  '**':
    access: $authenticated
    publish: $authenticated
web:
  enable: false
log:
  type: stdout
  level: error
