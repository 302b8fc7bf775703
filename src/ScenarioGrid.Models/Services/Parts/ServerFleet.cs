namespace ScenarioGrid.Models.Services.Parts;

/// <summary>Parameters of a server fleet: its size, failures, repairs, health checks and autoscaling.</summary>
public sealed record ServerFleetParameters : PartParameters, IConstrainedParameters
{
    /// <summary>Initial number of servers.</summary>
    [Bounds(1, 4096, IsInteger = true)] public Quantity<Count> Servers { get; init; } = new(8);

    /// <summary>
    /// Spread of server speeds. Speeds are evenly spaced from 1 - spread to 1 + spread times the mean.
    /// </summary>
    [Bounds(0, 0.9)] public Quantity<Fraction> SpeedSpread { get; init; } = new(0);

    /// <summary>Running cost of one server (assumed, not calibrated).</summary>
    [Bounds(0, 1)] public Quantity<UsdPerSecond> ServerPrice { get; init; } = new(1.0 / 3600);

    /// <summary>Mean time between failures of a server.</summary>
    [DisplayName("mean time between failures")] [DelaysNoLosses]
    [Bounds(60, 3.2e9)] public Quantity<Second> Mtbf { get; init; } = new(2_592_000);

    /// <summary>Mean time to repair a server.</summary>
    [DisplayName("mean time to repair")] [DelaysNoLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> Mttr { get; init; } = new(300);

    /// <summary>Time between health checks.</summary>
    [DelaysNoLosses]
    [Bounds(0.1, 3600)] public Quantity<Second> HealthInterval { get; init; } = new(5);

    /// <summary>Number of consecutive health checks needed to mark a server as down or up.</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(1, 100, IsInteger = true)] public Quantity<Count> HealthThreshold { get; init; } = new(3);

    /// <summary>Timeout of a health check.</summary>
    [DelaysNoLosses]
    [Bounds(0, 3600)] public Quantity<Second> HealthTimeout { get; init; } = new(1);

    /// <summary>Number of compromises per server and year (assumed, not calibrated).</summary>
    [Bounds(0, 1e5), Uncertain("weaker keys", AdverseDirection.Higher)]
    public Quantity<PerYear> CompromiseRate { get; init; } = new(0.05);

    /// <summary>Mean time until a compromised server is detected and removed (assumed, not calibrated).</summary>
    [DelaysNoLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> CompromiseDetection { get; init; } = new(3600);

    /// <summary>Mean time to clean a compromised server and restart it (assumed, not calibrated).</summary>
    [DelaysNoLosses]
    [Bounds(1, 31_536_000)] public Quantity<Second> CleanTime { get; init; } = new(7200);

    /// <summary>
    /// Enables failover to a passive standby when a server is detected as down, as is common for sequencers. Every
    /// server then has a standby, which costs as much as it does.
    /// </summary>
    public bool Standby { get; init; }

    /// <summary>
    /// Mean time for leader election and catch-up after a failure is detected (assumed, not calibrated).
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0.1, 86_400)] public Quantity<Second> FailoverTime { get; init; } = new(30);

    /// <summary>Probability that a failover succeeds. Arbitrum's failover did not succeed in January 2022.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> FailoverSuccess { get; init; } = new(0.98);

    /// <summary>Enables autoscaling, which adjusts the number of servers to their utilisation.</summary>
    public bool Autoscale { get; init; }

    /// <summary>Target utilisation for autoscaling, measured as a 60 s moving average.</summary>
    [Bounds(0.05, 0.95)] public Quantity<Fraction> TargetUtilisation { get; init; } = new(0.6);

    /// <summary>Minimum number of servers under autoscaling.</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(1, 4096, IsInteger = true)] public Quantity<Count> MinServers { get; init; } = new(1);

    /// <summary>Maximum number of servers under autoscaling.</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(1, 4096, IsInteger = true)] public Quantity<Count> MaxServers { get; init; } = new(16);

    /// <summary>Time from requesting new servers until they are in service.</summary>
    [DelaysNoLosses]
    [Bounds(0, 86_400)] public Quantity<Second> ScaleOutDelay { get; init; } = new(120);

    /// <summary>Minimum time between two reductions of the number of servers.</summary>
    [DelaysNoLosses]
    [Bounds(0, 86_400)] public Quantity<Second> ScaleInCooldown { get; init; } = new(600);

    /// <summary>The largest number of servers in use.</summary>
    internal double MaxSize => Autoscale ? Math.Max(Servers, MaxServers) : Servers;

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (Autoscale && MaxServers < Servers)
        {
            yield return ("maxServers",
                $"maxServers is {MaxServers.Value}; it must be at least servers, {Servers.Value}");
        }

        if (Autoscale && MinServers > Servers)
        {
            yield return ("minServers",
                $"minServers is {MinServers.Value}; it must not exceed servers, {Servers.Value}");
        }
    }
}

/// <summary>A fleet of servers with failures, compromises, health checks and autoscaling.</summary>
/// <remarks>
/// <code>
/// maximum detection time = healthInterval * healthThreshold + healthTimeout
/// target server count    = ceil(servers in use * utilisation / targetUtilisation)
/// </code>
/// <para>
/// A compromised server keeps serving requests. It is detected at a constant rate, and is then cleaned and returned to
/// rotation. In fleets of up to 64 servers, each server has one row in each lane. Larger fleets are grouped into 64
/// racks, and the servers of a rack fail together.
/// </para>
/// </remarks>
public sealed class ServerFleet(ServerFleetParameters p) : Part
{
    /// <summary>The largest number of servers that are represented individually.</summary>
    internal const int MaxRows = 64;

    private const int FirstServerDraw = 100;
    private const int FirstFailoverDraw = 300;
    private const double Failed = 1;
    private const double Cleaning = 2;
    private const double Shocked = 3;
    private const double FailingOver = 4;

    /// <summary>Probability that a server fails in one tick.</summary>
    private double _fail;

    /// <summary>Probability that a failed server is repaired in one tick.</summary>
    private double _repair;

    /// <summary>Probability that the cleaning of a compromised server ends in one tick.</summary>
    private double _clean;

    /// <summary>Probability that a failover completes in one tick.</summary>
    private double _failover;

    /// <summary>Probability that a server is compromised in one tick.</summary>
    private double _compromise;

    /// <summary>Probability that a compromise is detected in one tick.</summary>
    private double _detect;

    /// <summary>Weight of the current tick in the moving average of utilisation that drives autoscaling.</summary>
    private double _averageWeight;

    /// <summary>Number of servers in a rack.</summary>
    public double RackSize { get; } = p.MaxSize / RowCount(p);

    /// <summary>Speed of each row, as a multiple of the mean speed.</summary>
    public double[] Speeds { get; } = [.. Enumerable.Range(0, RowCount(p)).Select(row => GetSpeed(p, row))];

    /// <summary>Relative distance of the slowest and the fastest row from the mean speed.</summary>
    public double Spread { get; } = GetSpread(p);

    /// <summary>
    /// Share of servers that a shock takes down, starting from the first. It is rounded to the nearest whole server.
    /// </summary>
    public Lane<Fraction> ServersDown { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>
    /// Status of each server: 0 up, 1 failed, 2 being cleaned, 3 down because of a shock, 4 failing over to its
    /// standby.
    /// </summary>
    public Lane<Number> Status { get; } = Lane.State<Number>(0, RowCount(p));

    /// <summary>True while the server is compromised.</summary>
    public FlagLane IsCompromised { get; } = FlagLane.State(false, RowCount(p));

    /// <summary>True while the server is in the load balancer's rotation.</summary>
    public FlagLane InRotation { get; } = FlagLane.State(true, RowCount(p));

    /// <summary>Time until the health checks detect that the server has failed or recovered.</summary>
    public Lane<Second> TimeToDetection { get; } = Lane.State<Second>(0, RowCount(p));

    /// <summary>
    /// Number of failed racks in rotation, each weighted by the share of the tick until its failure is detected.
    /// </summary>
    public Lane<Count> UndetectedRacks { get; } = Lane.State<Count>();

    /// <summary>Number of failovers in the tick that did not succeed.</summary>
    [Bounds(0)] public Lane<Count> FailoversFailed { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>
    /// Autoscaling state. The rows hold the racks in use, the racks requested, the time until they arrive and the
    /// remaining scale-in cooldown.
    /// </summary>
    public Lane<Number> Scaling { get; } = Lane.State<Number>(0, 4);

    /// <summary>Utilisation as a 60 s moving average.</summary>
    public Lane<Fraction> AverageUtilisation { get; } = Lane.State<Fraction>();

    /// <summary>Number of servers in use.</summary>
    [Bounds(0, 4096)] public Lane<Count> ServersInUse { get; } = Lane.Output<Count>(p.Servers, Aggregation.Mean);

    /// <summary>Cumulative cost of the servers and their standbys.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> ServerCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    public void Start(int i, Vec busy)
    {
        AverageUtilisation[i] = busy;
        Scaling[0, i] = Math.Max(Math.Round(p.Servers / RackSize), 1);
    }

    public void Begin(in Tick tick)
    {
        var seconds = tick.Seconds;
        double Probability(double mean) => -LaneMath.Expm1(-seconds / mean);
        _fail = Probability(p.Mtbf);
        _repair = Probability(p.Mttr);
        _clean = Probability(p.CleanTime);
        _failover = Probability(p.FailoverTime);
        _detect = Probability(p.CompromiseDetection);
        _averageWeight = Probability(60);
        _compromise = -LaneMath.Expm1(-p.CompromiseRate * seconds / Tick.SecondsPerYear);
        FailoversFailed.Span.Clear();
        UndetectedRacks.Span.Clear();
    }

    /// <summary>Draws the failure, compromise and recovery of a server in one tick.</summary>
    /// <returns>Paths on which the server goes down.</returns>
    public Mask UpdateStatus(in Tick tick, int i, int row, out Mask repaired)
    {
        var draws = tick.Words(FirstServerDraw + row, i);
        var state = Status[row, i];
        var isUp = Vec.Equal(state, 0);
        var isFailingOver = Vec.Equal(state, FailingOver);
        var isClean = !IsCompromised[row, i];
        var isShocked = ServersDown[i] * Scaling[0, i] >= row + 0.5;
        var restartProbability = Vec.Select(isFailingOver, _failover, _repair);
        var repair = Vec.Select(Vec.Equal(state, Cleaning), _clean, restartProbability);
        repaired = !isUp & !isShocked & (Vec.Equal(state, Shocked) | (draws.Uniform0 < repair));
        var compromiseChanges = isUp & (draws.Uniform1 < Vec.Select(isClean, _compromise, _detect));
        var detected = compromiseChanges & !isClean;
        var goesDown = detected | (isUp & (isShocked | (draws.Uniform0 < _fail)));
        var next = Vec.Select(isShocked, Shocked, Vec.Select(detected, Cleaning, Failed));
        IsCompromised[row, i] ^= compromiseChanges;
        Status[row, i] = Vec.Select(goesDown | isShocked, next, Vec.Where(!repaired, state));
        InRotation[row, i] = (InRotation[row, i] | (repaired & isFailingOver)) & !detected;
        return goesDown;
    }

    /// <summary>Advances the health checks of a server whose status differs from the load balancer's view.</summary>
    /// <returns>Paths on which the server is detected as down.</returns>
    public Mask RunHealthChecks(in Tick tick, int i, int row)
    {
        var isDown = Status[row, i] > 0;
        var differs = !isDown ^ InRotation[row, i];
        if (!differs.Any && !(TimeToDetection[row, i] > 0).Any)
        {
            return differs;
        }

        // Health checks are staggered across servers. The count starts with the first check after the change.
        var phase = (tick.Start / p.HealthInterval + (double)row / Speeds.Length) % 1;
        var needed = p.HealthInterval * (1 - phase) + (p.HealthInterval * (p.HealthThreshold - 1) + p.HealthTimeout);
        var timeToDetection = Vec.Select(TimeToDetection[row, i] > 0, TimeToDetection[row, i], needed);
        var timeLeft = Vec.Where(differs, timeToDetection - tick.Seconds);
        var undetectedShare = Vec.Min(timeToDetection * (1 / tick.Seconds), 1);
        UndetectedRacks[i] += Vec.Where(isDown & IsInRotation(i, row), undetectedShare);
        var flips = differs & (timeLeft <= 0);
        TimeToDetection[row, i] = Vec.Max(timeLeft, 0);
        InRotation[row, i] ^= flips;
        if (p.Standby && flips.Any)
        {
            var needsFailover = flips & Vec.Equal(Status[row, i], Failed);
            var works = tick.Uniform(FirstFailoverDraw + row, i) < p.FailoverSuccess;
            Status[row, i] = Vec.Select(needsFailover & works, FailingOver, Status[row, i]);
            FailoversFailed[i] += (needsFailover & !works).ToIndicator();
        }

        return flips & isDown;
    }

    /// <summary>Returns the paths on which a server is in use and in rotation.</summary>
    public Mask IsInRotation(int i, int row) => InRotation[row, i] & (Scaling[0, i] > row);

    /// <summary>Returns the number of racks that are in rotation and up.</summary>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="badShare">Share of the running racks that are compromised.</param>
    public Vec CountWorkingRacks(int i, out Vec badShare)
    {
        Vec up = 0;
        Vec compromised = 0;
        Vec running = 0;
        for (var row = 0; row < Speeds.Length; row++)
        {
            var isInRotation = IsInRotation(i, row);
            var isUp = Status[row, i] <= 0;
            up += (isInRotation & isUp).ToIndicator();
            compromised += (isUp & IsCompromised[row, i]).ToIndicator();
            running += isUp.ToIndicator();
        }

        badShare = compromised / Vec.Max(running, 1);
        return up;
    }

    /// <summary>Applies autoscaling, if enabled, and accrues the cost of the servers.</summary>
    public void Scale(in Tick tick, int i, Vec utilisation)
    {
        if (p.Autoscale)
        {
            Autoscale(tick, i, utilisation);
        }

        ServersInUse[i] = Scaling[0, i] * RackSize;
        ServerCost[i] += ServersInUse[i] * ((p.Standby ? 2 : 1) * p.ServerPrice * tick.Seconds);
    }

    private void Autoscale(in Tick tick, int i, Vec utilisation)
    {
        ref var racks = ref Scaling[0, i];
        ref var ordered = ref Scaling[1, i];
        ref var arrival = ref Scaling[2, i];
        ref var cooldown = ref Scaling[3, i];
        AverageUtilisation[i] += (utilisation - AverageUtilisation[i]) * _averageWeight;
        var target = -Vec.Floor(-(racks * AverageUtilisation[i] / p.TargetUtilisation) + 1e-9);
        target = Vec.Clamp(
            target, Math.Ceiling(p.MinServers / RackSize), Math.Max(Math.Floor(p.MaxServers / RackSize), 1));
        var arrives = (ordered > 0) & (arrival <= tick.Seconds);
        racks += Vec.Where(arrives, ordered);
        ordered = Vec.Where(!arrives, ordered);
        var scalesOut = (target > racks) & (ordered <= 0);
        ordered = Vec.Select(scalesOut, target - racks, ordered);
        arrival = Vec.Select(scalesOut, p.ScaleOutDelay, Vec.Max(arrival - tick.Seconds, 0));
        cooldown = Vec.Max(cooldown - tick.Seconds, 0);
        var scalesIn = (target < racks) & (cooldown <= 0) & (ordered <= 0);
        racks = Vec.Select(scalesIn, target, racks);
        cooldown = Vec.Select(scalesIn, p.ScaleInCooldown, cooldown);
    }

    /// <summary>Returns the largest number of servers that the fleet can have.</summary>
    private static int RowCount(ServerFleetParameters p) => (int)Math.Min(p.MaxSize, MaxRows);

    private static double GetSpeed(ServerFleetParameters p, int row) =>
        1 - GetSpread(p) + 2 * GetSpread(p) / Math.Max(RowCount(p) - 1, 1) * row;

    private static double GetSpread(ServerFleetParameters p) => RowCount(p) > 1 ? p.SpeedSpread : 0;
}
