using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>How apps come to their shards.</summary>
public enum Assignment
{
    /// <summary>By a hash of the app, for good.</summary>
    StaticHash,

    /// <summary>By a hash; while load is uneven, the largest app that helps is moved from the most to the least loaded
    /// shard.</summary>
    Dynamic,

    /// <summary>By a hash; while load is uneven, the largest app of the most loaded shard is split over all shards, as
    /// far as it can be divided.</summary>
    Split,
}

/// <summary>Parameters of <see cref="ShardBalancer"/>.</summary>
public sealed record ShardBalancerParameters : PartParameters, IChecked
{
    /// <summary>Number of shards (64 were planned for Ethereum; unverified).</summary>
    [Bounds(1, 64, Whole = true)] public Quantity<Count> Shards { get; init; } = new(8);

    /// <summary>Number of apps whose traffic is assigned to shards (own assumption).</summary>
    [Bounds(2, 256, Whole = true)] public Quantity<Count> Apps { get; init; } = new(64);

    /// <summary>Fall of traffic with the rank of an app: share rank^-s; 1 is Zipf's law (own assumption).</summary>
    [Bounds(0, 3)] public Quantity<Number> ZipfExponent { get; init; } = new(0.8);

    /// <summary>How apps come to their shards.</summary>
    public Assignment Assignment { get; init; } = Assignment.StaticHash;

    /// <summary>Load of the most loaded shard over the mean above which the balancer begins (own assumption).</summary>
    [Bounds(1, 64)] public Quantity<Number> Threshold { get; init; } = new(1.5);

    /// <summary>Load of the most loaded shard over the mean at which the balancer rests (own assumption).</summary>
    [Bounds(1, 64)] public Quantity<Number> Release { get; init; } = new(1.2);

    /// <summary>Time from the decision to move or split an app until it is done (own assumption: an epoch of 32
    /// slots).</summary>
    [Bounds(0, 604_800)] public Quantity<Second> MigrationDelay { get; init; } = new(384);

    /// <summary>Cost of moving or splitting an app of mean size; in proportion to its usual traffic (own
    /// assumption).</summary>
    [Bounds(0, 1e9)] public Quantity<Usd> CostPerApp { get; init; } = new(2_000);

    /// <summary>Share of the traffic of an app that does not need its one account, and so can be split (own
    /// assumption).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> Divisible { get; init; } = new(0.7);

    /// <summary>Rank of the app whose users see the fees and delays published; the hot app is 0.</summary>
    [Bounds(1, 255, Whole = true)] public Quantity<Count> HomeApp { get; init; } = new(5);

    /// <summary>Shard on which that app begins; 0 is the one on which the hot app begins.</summary>
    [Bounds(0, 63, Whole = true)] public Quantity<Count> HomeShard { get; init; } = new(0);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (HomeShard >= Shards)
        {
            yield return ("homeShard", $"homeShard is {HomeShard.Value:0}; there are {Shards.Value:0} shards, "
                + "numbered from 0");
        }

        if (HomeApp >= Apps)
        {
            yield return ("homeApp", $"homeApp is {HomeApp.Value:0}; there are {Apps.Value:0} apps, numbered "
                + "from 0, the hot one");
        }

        if (Release > Threshold)
        {
            yield return ("release", $"release is {Release.Value:0.####}; it must be at most threshold, which is "
                + $"{Threshold.Value:0.####}");
        }
    }
}

/// <summary>Which app is on which shard, and what a balancer does about uneven load.</summary>
/// <remarks>
/// <code>
/// load(s)   = traffic of the apps on s, what is split counting 1/S on every shard
/// imbalance = max load / mean load           begins above the threshold, rests at the release
/// moves     the largest app below the gap from the most to the least loaded shard, one at a time
/// splits    the divisible part of the largest app of the most loaded shard; not undone
/// </code>
/// <para>Each move lowers the higher of both loads; where none is left, the highest load exceeds the lowest by less
/// than the smallest app on it, and is within one app of the optimum. A moving app works until it has moved. Before the
/// start the balancer has done what it does in a calm, but has not touched the hot and the home app.</para>
/// <para>Source: own derivation.</para>
/// </remarks>
public sealed class ShardBalancer(ShardBalancerParameters p) : Part
{
    /// <summary>A move must lower the higher load by more than rounding could.</summary>
    private const double LeastGain = 1e-9;

    private readonly double[] _shares = Zipf.Shares((int)p.Apps, p.ZipfExponent);
    private readonly int _shards = (int)p.Shards;

    /// <summary>Traffic of a tick in shares of the usual one.</summary>
    public struct Traffic
    {
        /// <summary>Targets a slot per unit of share.</summary>
        public Vec Demand;

        /// <summary>The hot app: all of it, what stays with its account, and the shard of that.</summary>
        public Vec Hot, HotAccount, HotAt;

        /// <summary>What is split, on each shard; and all traffic.</summary>
        public Vec Even, Sum;
    }

    /// <summary>Most and least loaded shard, the first among equals, and their traffic.</summary>
    public struct Extremes
    {
        public Vec Most, MostAt, Least, LeastAt;
    }

    /// <summary>Share of usual traffic bound to each shard, the hot app and what is split left out.</summary>
    public Lane<Fraction> ShardShare { get; } = Lane.State<Fraction>(0, (int)p.Shards);

    /// <summary>Shard of the account of each app; the hot app is the first.</summary>
    public Lane<Count> Placement { get; } = Lane.State<Count>(0, (int)p.Apps);

    /// <summary>1 for each app that is split.</summary>
    public Lane<Fraction> IsSplit { get; } = Lane.State<Fraction>(0, SplitRows(p));

    /// <summary>Share of usual traffic that is spread over all shards, the hot app left out.</summary>
    public Lane<Fraction> Spread { get; } = Lane.State<Fraction>();

    /// <summary>1 while the balancer is at work.</summary>
    public Lane<Fraction> IsBalancing { get; } = Lane.State<Fraction>();

    /// <summary>The app that is being moved or split; -1 for none.</summary>
    public Lane<Count> MovingApp { get; } = Lane.State<Count>(-1);

    /// <summary>The shard it goes to.</summary>
    public Lane<Count> MovingTo { get; } = Lane.State<Count>();

    /// <summary>Time until it is there.</summary>
    public Lane<Second> MovingTime { get; } = Lane.State<Second>();

    /// <summary>Load of the most loaded shard over the mean of all, at the reference fee: 1 is even. What is used does
    /// not show it, because fees press it to the target everywhere.</summary>
    [Bounds(1, 64)] public Lane<Number> Imbalance { get; } = Lane.Output<Number>(1, Over.Mean);

    /// <summary>Load of the most loaded shard over the mean of all; the largest as a measure.</summary>
    [Bounds(1, 64)] public Lane<Number> ImbalanceMax { get; } = Lane.Output<Number>(1, Over.Max);

    /// <summary>Apps that the balancer began to move or split in this tick.</summary>
    [Bounds(0)] public Lane<Count> Migrations { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Cost of moving or splitting them.</summary>
    [Bounds(0)] public Lane<Usd> MigrationCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>The hot app comes to shard 0, the home app to its own, every other one to a shard drawn for the path;
    /// then the balancer does what it does in a calm, at no cost.</summary>
    public void Start(in Tick tick, int i)
    {
        Spread[i] = IsBalancing[i] = MovingTime[i] = MovingTo[i] = 0;
        MovingApp[i] = -1.0;
        for (var shard = 0; shard < _shards; shard++)
        {
            ShardShare[shard, i] = 0;
        }

        for (var app = 0; app < _shares.Length; app++)
        {
            var drawn = Vec.Min(Vec.Floor(tick.PathUniform(app, i) * _shards), _shards - 1);
            Placement[app, i] = app == 0 ? 0 : app == (int)p.HomeApp ? p.HomeShard : drawn;
            IsSplit[Math.Min(app, IsSplit.Rows - 1), i] = 0;
            AddShare(i, Placement[app, i], app == 0 ? 0 : _shares[app]);
        }

        Settle(i);
    }

    private void AddShare(int i, Vec at, Vec share)
    {
        for (var shard = 0; shard < _shards; shard++)
        {
            ShardShare[shard, i] = Vec.Max(ShardShare[shard, i] + Vec.Where(Vec.Equal(at, shard), share), 0);
        }
    }

    public Traffic Weigh(int i, Vec demand, Vec hotMultiple)
    {
        var hot = _shares[0] * hotMultiple;
        var split = p.Assignment == Assignment.Split ? IsSplit[0, i] * p.Divisible * hot : 0;
        return new Traffic
        {
            Demand = demand,
            Hot = hot,
            HotAccount = hot - split,
            HotAt = Placement[0, i],
            Even = (Spread[i] + split) * (1.0 / _shards),
            Sum = 1 - _shares[0] + hot,
        };
    }

    public Vec ShareOf(in Traffic traffic, int shard, int i) =>
        ShardShare[shard, i] + traffic.Even + Vec.Where(Vec.Equal(traffic.HotAt, shard), traffic.HotAccount);

    public Extremes FindExtremes(int i, in Traffic traffic)
    {
        var first = ShareOf(traffic, 0, i);
        var found = new Extremes { Most = first, Least = first };
        for (var shard = 1; shard < _shards; shard++)
        {
            var share = ShareOf(traffic, shard, i);
            Mask above = share > found.Most, below = share < found.Least;
            (found.Most, found.MostAt) = (Vec.Select(above, share, found.Most), Vec.Select(above, shard, found.MostAt));
            (found.Least, found.LeastAt) =
                (Vec.Select(below, share, found.Least), Vec.Select(below, shard, found.LeastAt));
        }

        return found;
    }

    private Vec ImbalanceOf(in Extremes extremes, in Traffic traffic) =>
        Vec.Clamp(extremes.Most * _shards / traffic.Sum, 1, _shards);

    /// <summary>What the balancer has done before the first tick, at no cost: all but to move the hot and the home
    /// app.</summary>
    private void Settle(int i)
    {
        for (var round = 0; round < 4 * _shares.Length && p.Assignment != Assignment.StaticHash; round++)
        {
            var traffic = Weigh(i, 1, 1);
            var extremes = FindExtremes(i, traffic);
            var starts = Watch(i, ImbalanceOf(extremes, traffic));
            var chosen = Choose(i, starts, traffic, extremes, spares: true, out _);
            if (chosen.None)
            {
                break;
            }

            Arrive(i, chosen);
        }
    }

    public void Balance(in Tick tick, int i, Mask up, in Traffic traffic, in Extremes extremes)
    {
        if (p.Assignment == Assignment.StaticHash)
        {
            return;
        }

        var isMoving = MovingApp[i] >= 0;
        MovingTime[i] = Vec.Where(isMoving, Vec.Max(MovingTime[i] - Vec.Where(up, tick.Seconds), 0));
        var arrives = isMoving & up & (MovingTime[i] <= 0);
        if (arrives.Any)
        {
            Arrive(i, arrives);
        }

        var starts = Watch(i, ImbalanceOf(extremes, traffic)) & up & !isMoving;
        var chosen = Choose(i, starts, traffic, extremes, spares: false, out var share);
        Migrations[i] = chosen.AsOne();
        MigrationCost[i] = Vec.Where(chosen, share * (p.CostPerApp * _shares.Length));
        MovingTime[i] = Vec.Select(chosen, p.MigrationDelay, MovingTime[i]);
        if (p.MigrationDelay == 0 && chosen.Any)
        {
            Arrive(i, chosen);
        }
    }

    /// <summary>Paths on which the balancer is at work.</summary>
    private Mask Watch(int i, Vec imbalance)
    {
        var isActive = (imbalance > p.Threshold) | ((imbalance > p.Release) & (IsBalancing[i] > 0));
        IsBalancing[i] = isActive.AsOne();
        return isActive;
    }

    /// <summary>The largest app on the most loaded shard that may go; apps are numbered by falling size.</summary>
    private Mask Choose(
        int i, Mask starts, in Traffic traffic, in Extremes extremes, bool spares, out Vec share)
    {
        share = 0;
        if (starts.None)
        {
            return starts;
        }

        var isSplitting = p.Assignment == Assignment.Split;
        var gap = (extremes.Most - extremes.Least) * (1 - LeastGain);
        var divides = !isSplitting || p.Divisible > 0;
        Vec chosen = -1.0;
        for (var app = _shares.Length - 1; app >= 0 && divides; app--)
        {
            if (spares && !isSplitting && (app == 0 || app == (int)p.HomeApp))
            {
                continue;
            }

            var size = app == 0 ? traffic.Hot : _shares[app];
            var may = starts & Vec.Equal(Placement[app, i], extremes.MostAt) & (size > share);
            may &= isSplitting ? IsSplit[app, i] <= 0 : size < gap;
            chosen = Vec.Select(may, app, chosen);
            share = Vec.Select(may, _shares[app], share);
        }

        var found = starts & (chosen >= 0);
        MovingApp[i] = Vec.Select(found, chosen, MovingApp[i]);
        MovingTo[i] = Vec.Select(found, extremes.LeastAt, MovingTo[i]);
        return found;
    }

    /// <summary>Ends the move or the split that is under way.</summary>
    private void Arrive(int i, Mask arrives)
    {
        var isSplitting = p.Assignment == Assignment.Split;
        Vec share = 0, from = 0, to = MovingTo[i];
        for (var app = 0; app < _shares.Length; app++)
        {
            var isIt = arrives & Vec.Equal(MovingApp[i], app);
            if (isIt.None)
            {
                continue;
            }

            Lane state = isSplitting ? IsSplit : Placement;
            from = Vec.Select(isIt, Placement[app, i], from);
            share = Vec.Select(isIt, app == 0 ? 0 : _shares[app], share);
            state[app, i] = Vec.Select(isIt, isSplitting ? 1.0 : to, state[app, i]);
        }

        var leaves = isSplitting ? share * p.Divisible : share;
        AddShare(i, from, -leaves);
        if (isSplitting)
        {
            Spread[i] += leaves;
        }
        else
        {
            AddShare(i, to, leaves);
        }

        MovingApp[i] = Vec.Select(arrives, -1.0, MovingApp[i]);
    }

    /// <summary>Tells the imbalance.</summary>
    public void Publish(int i, in Extremes extremes, in Traffic traffic) =>
        Imbalance[i] = ImbalanceMax[i] = ImbalanceOf(extremes, traffic);

    private static int SplitRows(ShardBalancerParameters p) => p.Assignment == Assignment.Split ? (int)p.Apps : 1;
}
