using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Chains.Parts;

/// <summary>Policy that assigns apps to shards.</summary>
public enum Assignment
{
    /// <summary>Permanent assignment by a hash of the app.</summary>
    StaticHash,

    /// <summary>
    /// Initial assignment by hash. While the load is uneven, the largest app that reduces the imbalance is moved from
    /// the most loaded to the least loaded shard.
    /// </summary>
    Dynamic,

    /// <summary>
    /// Initial assignment by hash. While the load is uneven, the divisible part of the largest app on the most loaded
    /// shard is split across all shards.
    /// </summary>
    Split,
}

/// <summary>Parameters of <see cref="ShardBalancer"/>.</summary>
public sealed record ShardBalancerParameters : PartParameters, IConstrainedParameters
{
    /// <summary>Number of shards (64 were planned for Ethereum; unverified).</summary>
    [Bounds(1, 64, IsInteger = true)] public Quantity<Count> Shards { get; init; } = new(8);

    /// <summary>Number of apps whose traffic is assigned to shards (assumed, not calibrated).</summary>
    [Bounds(2, 256, IsInteger = true)] public Quantity<Count> Apps { get; init; } = new(64);

    /// <summary>
    /// Zipf exponent s. An app's share of traffic is proportional to rank^-s, and 1 gives Zipf's law (assumed, not
    /// calibrated).
    /// </summary>
    [Bounds(0, 3)] public Quantity<Number> ZipfExponent { get; init; } = new(0.8);

    /// <summary>Policy that assigns apps to shards.</summary>
    public Assignment Assignment { get; init; } = Assignment.StaticHash;

    /// <summary>
    /// Ratio of the highest shard load to the mean load above which balancing starts (assumed, not calibrated).
    /// </summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(1, 64)] public Quantity<Number> Threshold { get; init; } = new(1.5);

    /// <summary>
    /// Ratio of the highest shard load to the mean load at which balancing stops (assumed, not calibrated).
    /// </summary>
    [Bounds(1, 64)] public Quantity<Number> Release { get; init; } = new(1.2);

    /// <summary>
    /// Time needed to move or split an app (assumed to be one epoch of 32 slots). It is at least one slot.
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0, 604_800)] public Quantity<Second> MigrationDelay { get; init; } = new(384);

    /// <summary>
    /// Cost of moving or splitting an app of mean size. It scales with the app's normal traffic (assumed, not
    /// calibrated).
    /// </summary>
    [Bounds(0, 1e9)] public Quantity<Usd> CostPerApp { get; init; } = new(2_000);

    /// <summary>
    /// Share of an app's traffic that does not touch its main account and can therefore be split (assumed, not
    /// calibrated).
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> Divisible { get; init; } = new(0.7);

    /// <summary>
    /// Rank of the home app, whose fees and delays the chain reports. Rank 0 is the busiest app, called the hot app.
    /// </summary>
    [Bounds(1, 255, IsInteger = true)] public Quantity<Count> HomeApp { get; init; } = new(5);

    /// <summary>Initial shard of the home app. The hot app starts on shard 0.</summary>
    [Bounds(0, 63, IsInteger = true)] public Quantity<Count> HomeShard { get; init; } = new(0);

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

/// <summary>Assignment of apps to shards, with a balancer that responds to uneven load.</summary>
/// <remarks>
/// <code>
/// load of a shard = traffic of its apps + split traffic / number of shards
/// imbalance       = highest load / mean load
/// </code>
/// <para>
/// Balancing starts when the imbalance exceeds <c>threshold</c>, and stops when it has fallen to <c>release</c>. A move
/// takes the largest app that is smaller than the load gap from the most to the least loaded shard, one app at a time.
/// A split permanently spreads the divisible part of the largest app on the most loaded shard over all shards. The hot
/// app is the busiest one, and the home app is the one whose fees and delays the chain reports.
/// </para>
/// <para>
/// Each move lowers the higher of the two loads. When no move is left, the gap between the highest and lowest load is
/// smaller than the smallest app on the most loaded shard, so the result is within one app of the optimum. An app keeps
/// running while it is moved. The simulation starts from a state balanced for normal traffic, in which the hot app and
/// the home app have not been moved.
/// </para>
/// <para>Source: derived for this model.</para>
/// </remarks>
public sealed class ShardBalancer(ShardBalancerParameters p) : Part
{
    /// <summary>Minimum relative improvement of a move, which excludes moves caused by rounding error.</summary>
    private const double MinImprovement = 1e-9;

    private readonly double[] _shares = Zipf.Shares((int)p.Apps, p.ZipfExponent);
    private readonly int _shards = (int)p.Shards;

    /// <summary>Traffic of one tick, in shares of the normal traffic.</summary>
    public struct Traffic
    {
        /// <summary>Demand per unit of traffic share, in gas targets per slot.</summary>
        public Vec Demand;

        /// <summary>Total traffic of the hot app.</summary>
        public Vec Hot;

        /// <summary>Part of the hot app's traffic that stays with its account.</summary>
        public Vec HotAccount;

        /// <summary>Shard of the hot app's account.</summary>
        public Vec HotShard;

        /// <summary>Traffic of split apps on each shard.</summary>
        public Vec Even;

        /// <summary>Total traffic.</summary>
        public Vec Sum;
    }

    /// <summary>The most and least loaded shards and their traffic. Ties go to the first shard.</summary>
    public struct Extremes
    {
        public Vec MaxLoad;
        public Vec MaxShard;
        public Vec MinLoad;
        public Vec MinShard;
    }

    /// <summary>Share of normal traffic assigned to each shard, excluding the hot app and split traffic.</summary>
    public Lane<Fraction> ShardShare { get; } = Lane.State<Fraction>(0, (int)p.Shards);

    /// <summary>Shard of each app's account. The first row is the hot app.</summary>
    public Lane<Count> Placement { get; } = Lane.State<Count>(0, (int)p.Apps);

    /// <summary>True for each app that is split.</summary>
    public FlagLane IsSplit { get; } = FlagLane.State(false, SplitRows(p));

    /// <summary>Share of normal traffic that is split across all shards, excluding the hot app.</summary>
    public Lane<Fraction> Spread { get; } = Lane.State<Fraction>();

    /// <summary>True while the balancer is active.</summary>
    public FlagLane IsBalancing { get; } = FlagLane.State();

    /// <summary>The app that is being moved or split, or -1 if there is none.</summary>
    public Lane<Count> MovingApp { get; } = Lane.State<Count>(-1);

    /// <summary>Destination shard of the app that is being moved.</summary>
    public Lane<Count> MovingTo { get; } = Lane.State<Count>();

    /// <summary>Time until the move or split is complete.</summary>
    public Lane<Second> MovingTime { get; } = Lane.State<Second>();

    /// <summary>
    /// Highest shard load divided by the mean load, at the reference fee. 1 means an even load. Gas used does not show
    /// the imbalance, because fees push it towards the target on every shard.
    /// </summary>
    [Bounds(1, 64)] public Lane<Number> Imbalance { get; } = Lane.Output<Number>(1, Aggregation.Mean);

    /// <summary>Highest shard load divided by the mean load. The measure is its maximum over the ticks.</summary>
    [Bounds(1, 64)] public Lane<Number> ImbalanceMax { get; } = Lane.Output<Number>(1, Aggregation.Max);

    /// <summary>Apps that the balancer began to move or split in this tick.</summary>
    [Bounds(0)] public Lane<Count> Migrations { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Cost of the moves and splits started in this tick.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> MigrationCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Places the hot app on shard 0, the home app on its home shard and every other app on a random shard. Then
    /// balances the load for normal traffic, at no cost.
    /// </summary>
    public void Start(in Tick tick, int i)
    {
        IsBalancing[i] = false;
        Spread[i] = 0;
        MovingTime[i] = 0;
        MovingTo[i] = 0;
        MovingApp[i] = -1.0;
        for (var shard = 0; shard < _shards; shard++)
        {
            ShardShare[shard, i] = 0;
        }

        for (var app = 0; app < _shares.Length; app++)
        {
            var drawn = Vec.Min(Vec.Floor(tick.PathUniform(app, i) * _shards), _shards - 1);
            var shard = app == (int)p.HomeApp ? p.HomeShard : drawn;
            Placement[app, i] = app == 0 ? 0 : shard;
            IsSplit[Math.Min(app, IsSplit.Rows - 1), i] = false;
            AddShare(i, Placement[app, i], app == 0 ? 0 : _shares[app]);
        }

        BalanceInitially(i);
    }

    private void AddShare(int i, Vec targetShard, Vec share)
    {
        for (var shard = 0; shard < _shards; shard++)
        {
            ShardShare[shard, i] = Vec.Max(ShardShare[shard, i] + Vec.Where(Vec.Equal(targetShard, shard), share), 0);
        }
    }

    /// <summary>Returns the tick's traffic, given the total demand and the multiplier on the hot app.</summary>
    public Traffic ComputeTraffic(int i, Vec demand, Vec hotMultiple)
    {
        var hot = _shares[0] * hotMultiple;
        var split = p.Assignment == Assignment.Split ? IsSplit[0, i].ToIndicator() * p.Divisible * hot : 0;
        return new Traffic
        {
            Demand = demand,
            Hot = hot,
            HotAccount = hot - split,
            HotShard = Placement[0, i],
            Even = (Spread[i] + split) * (1.0 / _shards),
            Sum = 1 - _shares[0] + hot,
        };
    }

    /// <summary>Returns the traffic of one shard, as a share of the normal traffic of all shards.</summary>
    public Vec ShareOf(in Traffic traffic, int shard, int i) =>
        ShardShare[shard, i] + traffic.Even + Vec.Where(Vec.Equal(traffic.HotShard, shard), traffic.HotAccount);

    public Extremes FindExtremes(int i, in Traffic traffic)
    {
        var first = ShareOf(traffic, 0, i);
        var found = new Extremes { MaxLoad = first, MinLoad = first };
        for (var shard = 1; shard < _shards; shard++)
        {
            var share = ShareOf(traffic, shard, i);
            var above = share > found.MaxLoad;
            var below = share < found.MinLoad;
            found.MaxLoad = Vec.Select(above, share, found.MaxLoad);
            found.MaxShard = Vec.Select(above, shard, found.MaxShard);
            found.MinLoad = Vec.Select(below, share, found.MinLoad);
            found.MinShard = Vec.Select(below, shard, found.MinShard);
        }

        return found;
    }

    private Vec ComputeImbalance(in Extremes extremes, in Traffic traffic) =>
        Vec.Clamp(extremes.MaxLoad * _shards / traffic.Sum, 1, _shards);

    /// <summary>
    /// Balances the load before the first tick, at no cost and without moving the hot app or the home app.
    /// </summary>
    private void BalanceInitially(int i)
    {
        for (var round = 0; round < 4 * _shares.Length && p.Assignment != Assignment.StaticHash; round++)
        {
            var traffic = ComputeTraffic(i, 1, 1);
            var extremes = FindExtremes(i, traffic);
            var starts = UpdateActivity(i, where: true, ComputeImbalance(extremes, traffic));
            var chosen = Choose(i, starts, traffic, extremes, pinsApps: true, out _);
            if (chosen.None)
            {
                break;
            }

            CompleteMigration(i, chosen);
        }
    }

    /// <summary>
    /// Carries out moves or splits, one after the other, while the load is uneven. Several can fall within one tick.
    /// </summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="seconds">Time for which the chain is up in the tick.</param>
    /// <param name="slot">Length of a slot.</param>
    /// <param name="hotMultiple">Multiplier on the traffic of the hot app.</param>
    /// <param name="traffic">Traffic at the start of the tick.</param>
    /// <param name="extremes">Most and least loaded shards at the start of the tick.</param>
    public void Balance(int i, Vec seconds, double slot, Vec hotMultiple, Traffic traffic, Extremes extremes)
    {
        if (p.Assignment == Assignment.StaticHash)
        {
            return;
        }

        Migrations[i] = 0;
        MigrationCost[i] = 0;
        var hasTime = seconds > 0;
        while (hasTime.Any)
        {
            var starts = UpdateActivity(i, hasTime, ComputeImbalance(extremes, traffic)) & (MovingApp[i] < 0);
            var chosen = Choose(i, starts, traffic, extremes, pinsApps: false, out var share);
            Migrations[i] += chosen.ToIndicator();
            MigrationCost[i] += Vec.Where(chosen, share * (p.CostPerApp * _shares.Length));

            var isMoving = hasTime & (MovingApp[i] >= 0);
            var needed = Vec.Select(chosen, Math.Max(p.MigrationDelay, slot), MovingTime[i]);
            var arrives = isMoving & (needed <= seconds);
            MovingTime[i] = Vec.Select(isMoving, Vec.Max(needed - seconds, 0), MovingTime[i]);
            if (arrives.None)
            {
                return;
            }

            CompleteMigration(i, arrives);
            seconds = Vec.Where(arrives, seconds - needed);
            hasTime = seconds > 0;
            traffic = ComputeTraffic(i, traffic.Demand, hotMultiple);
            extremes = FindExtremes(i, traffic);
        }
    }

    /// <summary>Updates the balancer on the given paths, and returns those on which it is active.</summary>
    private Mask UpdateActivity(int i, Mask where, Vec imbalance)
    {
        var isActive = (imbalance > p.Threshold) | ((imbalance > p.Release) & IsBalancing[i]);
        IsBalancing[i] = Mask.Select(where, isActive, IsBalancing[i]);
        return where & isActive;
    }

    /// <summary>
    /// Selects the largest eligible app on the most loaded shard. Apps are numbered by decreasing size.
    /// </summary>
    private Mask Choose(
        int i, Mask starts, in Traffic traffic, in Extremes extremes, bool pinsApps, out Vec share)
    {
        share = 0;
        if (starts.None)
        {
            return starts;
        }

        var isSplitting = p.Assignment == Assignment.Split;
        var gap = (extremes.MaxLoad - extremes.MinLoad) * (1 - MinImprovement);
        var canAct = !isSplitting || p.Divisible > 0;
        Vec chosen = -1.0;
        for (var app = _shares.Length - 1; app >= 0 && canAct; app--)
        {
            if (pinsApps && !isSplitting && (app == 0 || app == (int)p.HomeApp))
            {
                continue;
            }

            var size = app == 0 ? traffic.Hot : _shares[app];
            var isEligible = starts & Vec.Equal(Placement[app, i], extremes.MaxShard) & (size > share);
            isEligible &= isSplitting ? !IsSplit[app, i] : size < gap;
            chosen = Vec.Select(isEligible, app, chosen);
            share = Vec.Select(isEligible, _shares[app], share);
        }

        var found = starts & (chosen >= 0);
        MovingApp[i] = Vec.Select(found, chosen, MovingApp[i]);
        MovingTo[i] = Vec.Select(found, extremes.MinShard, MovingTo[i]);
        return found;
    }

    /// <summary>Completes the move or split that is in progress.</summary>
    private void CompleteMigration(int i, Mask arrives)
    {
        var isSplitting = p.Assignment == Assignment.Split;
        Vec share = 0;
        Vec from = 0;
        var to = MovingTo[i];
        for (var app = 0; app < _shares.Length; app++)
        {
            var isSelected = arrives & Vec.Equal(MovingApp[i], app);
            if (isSelected.None)
            {
                continue;
            }

            from = Vec.Select(isSelected, Placement[app, i], from);
            share = Vec.Select(isSelected, app == 0 ? 0 : _shares[app], share);
            if (isSplitting)
            {
                IsSplit[app, i] |= isSelected;
            }
            else
            {
                Placement[app, i] = Vec.Select(isSelected, to, Placement[app, i]);
            }
        }

        var movedShare = isSplitting ? share * p.Divisible : share;
        AddShare(i, from, -movedShare);
        if (isSplitting)
        {
            Spread[i] += movedShare;
        }
        else
        {
            AddShare(i, to, movedShare);
        }

        MovingApp[i] = Vec.Select(arrives, -1.0, MovingApp[i]);
    }

    /// <summary>Publishes the imbalance.</summary>
    public void Publish(int i, in Extremes extremes, in Traffic traffic)
    {
        Imbalance[i] = ComputeImbalance(extremes, traffic);
        ImbalanceMax[i] = Imbalance[i];
    }

    private static int SplitRows(ShardBalancerParameters p) => p.Assignment == Assignment.Split ? (int)p.Apps : 1;
}
