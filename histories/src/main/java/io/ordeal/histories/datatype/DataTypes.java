package io.ordeal.histories.datatype;

import io.ordeal.histories.datatype.queue.QueueFastPath;
import io.ordeal.histories.datatype.register.RankFastPath;
import io.ordeal.histories.datatype.register.RegisterFastPath;
import io.ordeal.histories.datatype.set.SetFastPath;
import io.ordeal.histories.search.FastPaths;
import java.util.List;

/** What the general search needs to know of data types. */
public final class DataTypes {

    /** The fast paths of all of them. */
    public static final FastPaths FAST_PATHS =
            new FastPaths(List.of(new RegisterFastPath(), new RankFastPath(), new SetFastPath(), new QueueFastPath()));

    private DataTypes() {}
}
