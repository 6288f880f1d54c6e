# For a file that creates the usual tables itself, but has no statements for them. These need no further column, and their setup follows that of the file.
queue:
  setup: CREATE TABLE IF NOT EXISTS ordeal_queues (name varchar(100) PRIMARY KEY, last bigint)
  enqueue:
    - &lock INSERT INTO ordeal_queues VALUES ($key, 0) ON DUPLICATE KEY UPDATE last = last + 1
    - INSERT INTO ordeal_queue (name, element) VALUES ($key, $value)
  dequeue:
    - *lock
    - UPDATE ordeal_queue SET taken = true, id = LAST_INSERT_ID(id) WHERE name = $key AND taken = false ORDER BY id LIMIT 1
    - SELECT element FROM ordeal_queue WHERE id = LAST_INSERT_ID()
  read: SELECT element FROM ordeal_queue WHERE name = $key AND taken = false ORDER BY id
