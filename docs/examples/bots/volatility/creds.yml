prod:
  access_key: made-up
  secret_key: made-up
