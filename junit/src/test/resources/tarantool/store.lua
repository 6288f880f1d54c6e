-- Runs a node, as "tarantool store.lua NAME": n1 accepts writes, and waits until one of the others has them.
local isMaster = arg[1] == 'n1'
box.cfg {
    read_only = not isMaster,
    replication = not isMaster and 'n1:3301' or nil,
    replication_synchro_quorum = 2,
    replication_synchro_timeout = 1,
}
if isMaster then
    box.once('schema', function()
        box.schema.user.grant('guest', 'super')
        box.schema.space.create('registers', {is_sync = true}):create_index('pk', {parts = {1, 'string'}})
    end)
end
-- Only now, so that the test waits until the replica has joined: it cannot once a write was rolled back.
box.cfg {listen = 3301}
