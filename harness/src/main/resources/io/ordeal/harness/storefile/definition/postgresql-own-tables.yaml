# For a file that creates the usual tables itself, but has no statements for them. These need no further column, and their setup follows that of the file.
queue:
  setup: CREATE TABLE IF NOT EXISTS ordeal_queues (name varchar(100) PRIMARY KEY, last bigint)
  enqueue:
    - &lock INSERT INTO ordeal_queues VALUES ($key, 0) ON CONFLICT (name) DO UPDATE SET last = ordeal_queues.last + 1
    - INSERT INTO ordeal_queue (name, element) VALUES ($key, $value)
  dequeue:
    - *lock
    - DELETE FROM ordeal_queue WHERE id = (SELECT id FROM ordeal_queue WHERE name = $key ORDER BY id LIMIT 1) RETURNING element
  read: SELECT element FROM ordeal_queue WHERE name = $key ORDER BY id
ids:
  setup: CREATE TABLE IF NOT EXISTS ordeal_given_ids (id bigint)
