namespace ScenarioGrid.Models.Parts.Services;

/// <summary>How many servers there are, how they fail and come back, and who notices.</summary>
public sealed record ServerFleetParameters : PartParameters, IChecked
{
    /// <summary>Servers at the start.</summary>
    [Bounds(1, 4096, Whole = true)] public Quantity<Count> Servers { get; init; } = new(8);

    /// <summary>Speeds lie evenly between 1 - spread and 1 + spread times the mean.</summary>
    [Bounds(0, 0.9)] public Quantity<Fraction> SpeedSpread { get; init; } = new(0);

    /// <summary>Price of a server (own assumption).</summary>
    [Bounds(0, 1)] public Quantity<UsdPerSecond> ServerPrice { get; init; } = new(1.0 / 3600);

    /// <summary>Mean time between failures of a server.</summary>
    [Bounds(60, 3.2e9)] public Quantity<Second> Mtbf { get; init; } = new(2_592_000);

    /// <summary>Mean time to repair a server.</summary>
    [Bounds(1, 31_536_000)] public Quantity<Second> Mttr { get; init; } = new(300);

    /// <summary>Time between health checks.</summary>
    [Bounds(0.1, 3600)] public Quantity<Second> HealthInterval { get; init; } = new(5);

    /// <summary>Checks in a row that must say the same.</summary>
    [Bounds(1, 100, Whole = true)] public Quantity<Count> HealthThreshold { get; init; } = new(3);

    /// <summary>Time that a check waits for its answer.</summary>
    [Bounds(0, 3600)] public Quantity<Second> HealthTimeout { get; init; } = new(1);

    /// <summary>Compromises of each server per year (own assumption).</summary>
    [Bounds(0, 1e5), Chance("weaker keys", Worse.Higher)]
    public Quantity<PerYear> CompromiseRate { get; init; } = new(0.05);

    /// <summary>Mean time until a compromised server is found and taken out (own assumption).</summary>
    [Bounds(1, 31_536_000)] public Quantity<Second> CompromiseDetection { get; init; } = new(3600);

    /// <summary>Mean time until a compromised server is clean and back (own assumption).</summary>
    [Bounds(1, 31_536_000)] public Quantity<Second> CleanTime { get; init; } = new(7200);

    /// <summary>A passive copy takes over from a server found down: the sequencer.</summary>
    public bool Standby { get; init; }

    /// <summary>Mean time of election and catching up after detection (own assumption).</summary>
    [Bounds(0.1, 86_400)] public Quantity<Second> FailoverTime { get; init; } = new(30);

    /// <summary>Chance that the copy can take over; in January 2022 that of Arbitrum could not.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> FailoverSuccess { get; init; } = new(0.98);

    /// <summary>The number of servers follows their utilisation.</summary>
    public bool Autoscale { get; init; }

    /// <summary>Utilisation that autoscaling aims at, as a mean over 60 s.</summary>
    [Bounds(0.05, 0.95)] public Quantity<Fraction> TargetUtilisation { get; init; } = new(0.6);

    /// <summary>Fewest servers that autoscaling leaves.</summary>
    [Bounds(1, 4096, Whole = true)] public Quantity<Count> ServersLeast { get; init; } = new(1);

    /// <summary>Most servers that autoscaling orders.</summary>
    [Bounds(1, 4096, Whole = true)] public Quantity<Count> ServersMost { get; init; } = new(16);

    /// <summary>Time from order to service of new servers.</summary>
    [Bounds(0, 86_400)] public Quantity<Second> ScaleOutDelay { get; init; } = new(120);

    /// <summary>Time between two cuts of servers.</summary>
    [Bounds(0, 86_400)] public Quantity<Second> ScaleInCooldown { get; init; } = new(600);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (Autoscale && ServersMost < Servers)
        {
            yield return ("serversMost", $"{ServersMost.Value} are fewer than the {Servers.Value} servers");
        }

        if (Autoscale && ServersLeast > Servers)
        {
            yield return ("serversLeast", $"{ServersLeast.Value} are more than the {Servers.Value} servers");
        }
    }
}

/// <summary>Servers that fail or are compromised, a balancer that learns it from health checks, and
/// autoscaling.</summary>
/// <remarks>
/// <code>
/// found within  interval threshold + timeout
/// wanted        N* = ceil(N utilisation/target)
/// </code>
/// <para>Compromised servers work on, are found at a rate, cleaned and readmitted. Up to 64 servers have a row of each
/// lane; more are followed in racks that fail together.</para>
/// </remarks>
public sealed class ServerFleet(ServerFleetParameters p) : Part
{
    private const int RowsMost = 64, FirstServerDraw = 100, FirstFailoverDraw = 300;
    private const double Failed = 1, Cleaning = 2, Struck = 3, Replaced = 4;

    /// <summary>Chances of the events of one server in a tick.</summary>
    private double _fail, _repair, _clean, _takeOver, _fall, _find;

    /// <summary>Weight of a tick in the utilisation that autoscaling goes by.</summary>
    private double _fresh;

    /// <summary>Servers of a rack.</summary>
    public double Size { get; } = MostOf(p) / RowsOf(p);

    /// <summary>Speed of each row over the mean.</summary>
    public double[] Speeds { get; } = [.. Enumerable.Range(0, RowsOf(p)).Select(
        row => 1 - SpreadOf(p) + 2 * SpreadOf(p) / Math.Max(RowsOf(p) - 1, 1) * row)];

    /// <summary>How far the speeds of the first and the last row are from the mean.</summary>
    public double Spread { get; } = SpreadOf(p);

    /// <summary>Share of the servers that is down, from the first on; half a server counts as one.</summary>
    public Lane<Fraction> ServersDown { get; } = Lane.Dial<Fraction>(0);

    /// <summary>0 up, 1 failed, 2 being cleaned, 3 struck by a shock, 4 being replaced by its copy.</summary>
    public Lane<Number> Down { get; } = Lane.State<Number>(0, RowsOf(p));

    /// <summary>1 while the server is compromised.</summary>
    public Lane<Fraction> Bad { get; } = Lane.State<Fraction>(0, RowsOf(p));

    /// <summary>1 while the balancer sends requests to the server.</summary>
    public Lane<Fraction> Listed { get; } = Lane.State<Fraction>(1, RowsOf(p));

    /// <summary>Time until the health checks notice that the server has gone down or come back.</summary>
    public Lane<Second> Alarm { get; } = Lane.State<Second>(0, RowsOf(p));

    /// <summary>Failures of the tick from which the copy could not take over.</summary>
    [Bounds(0)] public Lane<Count> FailoversFailed { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>Racks in use, ordered, time until the order arrives, time until the next cut.</summary>
    public Lane<Number> Scaling { get; } = Lane.State<Number>(0, 4);

    /// <summary>Utilisation as a mean over 60 s.</summary>
    public Lane<Fraction> Busy { get; } = Lane.State<Fraction>();

    /// <summary>Servers in use.</summary>
    [Bounds(0, 4096)] public Lane<Count> ServersInUse { get; } = Lane.Output<Count>(p.Servers, Over.Mean);

    /// <summary>Price of the servers so far.</summary>
    [Bounds(0)] public Lane<Usd> ServerCost { get; } = Lane.Output<Usd>(0, Over.Final);

    public void Start(int i, Vec busy)
    {
        Busy[i] = busy;
        Scaling[0, i] = Math.Max(Math.Round(p.Servers / Size), 1);
    }

    public void Begin(in Tick tick)
    {
        var seconds = tick.Seconds;
        double Within(double mean) => -LaneMath.Expm1(-seconds / mean);
        (_fail, _repair, _clean) = (Within(p.Mtbf), Within(p.Mttr), Within(p.CleanTime));
        (_takeOver, _find) = (Within(p.FailoverTime), Within(p.CompromiseDetection));
        _fresh = Within(60);
        _fall = -LaneMath.Expm1(-p.CompromiseRate * seconds / Tick.YearSeconds);
        FailoversFailed.Span.Clear();
    }

    /// <summary>Lets a server fail, fall and come back.</summary>
    /// <returns>Paths on which it goes down.</returns>
    public Mask Change(in Tick tick, int i, int row, out Mask repaired)
    {
        var words = tick.Words(FirstServerDraw + row, i);
        Vec state = Down[row, i], bad = Bad[row, i];
        Mask isUp = Vec.Equal(state, 0), isReplaced = Vec.Equal(state, Replaced), isGood = bad < 0.5;
        var struck = ServersDown[i] * Scaling[0, i] >= row + 0.5;
        var repair = Vec.Select(Vec.Equal(state, Cleaning), _clean, Vec.Select(isReplaced, _takeOver, _repair));
        repaired = !isUp & !struck & (Vec.Equal(state, Struck) | (words.Uniform0 < repair));
        var turns = isUp & (words.Uniform1 < Vec.Select(isGood, _fall, _find));
        var found = turns & !isGood;
        var goes = found | (isUp & (struck | (words.Uniform0 < _fail)));
        var next = Vec.Select(struck, Struck, Vec.Select(found, Cleaning, Failed));
        Bad[row, i] = Vec.Select(turns, 1 - bad, bad);
        Down[row, i] = Vec.Select(goes | struck, next, Vec.Where(!repaired, state));
        Listed[row, i] = Vec.Where(!found, Vec.Select(repaired & isReplaced, 1, Listed[row, i]));
        return goes;
    }

    /// <summary>Runs the alarm while the list of the balancer and the state of the server differ.</summary>
    /// <returns>Paths on which the server is found down.</returns>
    public Mask Notice(in Tick tick, int i, int row)
    {
        var isDown = Down[row, i] > 0;
        var differs = Vec.Equal(isDown.AsOne(), Listed[row, i]);
        if (!differs.Any && !(Alarm[row, i] > 0).Any)
        {
            return differs;
        }

        // Checks of the servers are spread over the interval; the first one after the change starts the count.
        var phase = (tick.Start / p.HealthInterval + (double)row / Speeds.Length) % 1;
        var needed = p.HealthInterval * (1 - phase) + (p.HealthInterval * (p.HealthThreshold - 1) + p.HealthTimeout);
        var rest = Vec.Where(differs, Vec.Select(Alarm[row, i] > 0, Alarm[row, i], needed) - tick.Seconds);
        var flips = differs & (rest <= 0);
        Alarm[row, i] = Vec.Max(rest, 0);
        Listed[row, i] = Vec.Select(flips, 1 - Listed[row, i], Listed[row, i]);
        if (p.Standby && flips.Any)
        {
            var isAsked = flips & Vec.Equal(Down[row, i], Failed);
            var works = tick.Uniform(FirstFailoverDraw + row, i) < p.FailoverSuccess;
            Down[row, i] = Vec.Select(isAsked & works, Replaced, Down[row, i]);
            FailoversFailed[i] += (isAsked & !works).AsOne();
        }

        return flips & isDown;
    }

    /// <summary>Paths on which a server is in use and gets requests.</summary>
    public Mask IsListed(int i, int row) => (Listed[row, i] > 0.5) & (Scaling[0, i] > row);

    /// <summary>Racks that get requests and are up; those that are dead count as unseen by the part of the tick that
    /// they still get some. Of all that are up, a share is compromised.</summary>
    public Vec Working(int i, double seconds, out Vec unseen, out Vec badShare)
    {
        Vec up = 0, bad = 0, all = 0;
        unseen = 0;
        for (var row = 0; row < Speeds.Length; row++)
        {
            Mask isListed = IsListed(i, row), isUp = Down[row, i] <= 0;
            up += (isListed & isUp).AsOne();
            unseen += Vec.Where(isListed & !isUp, Vec.Min(Alarm[row, i] * (1 / seconds) + 1e-3, 1));
            bad += Vec.Where(isUp, Bad[row, i]);
            all += isUp.AsOne();
        }

        badShare = bad / Vec.Max(all, 1);
        return up;
    }

    /// <summary>Orders and cuts servers by their utilisation, and pays for them.</summary>
    public void Scale(in Tick tick, int i, Vec utilisation)
    {
        if (p.Autoscale)
        {
            Order(tick, i, utilisation);
        }

        ServersInUse[i] = Scaling[0, i] * Size;
        ServerCost[i] += ServersInUse[i] * (p.ServerPrice * tick.Seconds);
    }

    private void Order(in Tick tick, int i, Vec utilisation)
    {
        ref Vec racks = ref Scaling[0, i], ordered = ref Scaling[1, i];
        ref Vec arrival = ref Scaling[2, i], rest = ref Scaling[3, i];
        Busy[i] += (utilisation - Busy[i]) * _fresh;
        var wanted = -Vec.Floor(-(racks * Busy[i] / p.TargetUtilisation) + 1e-9);
        wanted = Vec.Clamp(wanted, Math.Ceiling(p.ServersLeast / Size), Math.Max(Math.Floor(p.ServersMost / Size), 1));
        var arrives = (ordered > 0) & (arrival <= tick.Seconds);
        racks += Vec.Where(arrives, ordered);
        ordered = Vec.Where(!arrives, ordered);
        var orders = (wanted > racks) & (ordered <= 0);
        ordered = Vec.Select(orders, wanted - racks, ordered);
        arrival = Vec.Select(orders, p.ScaleOutDelay, Vec.Max(arrival - tick.Seconds, 0));
        rest = Vec.Max(rest - tick.Seconds, 0);
        var cuts = (wanted < racks) & (rest <= 0) & (ordered <= 0);
        racks = Vec.Select(cuts, wanted, racks);
        rest = Vec.Select(cuts, p.ScaleInCooldown, rest);
    }

    /// <summary>Servers that there may ever be.</summary>
    private static double MostOf(ServerFleetParameters p) =>
        p.Autoscale ? Math.Max(p.Servers, p.ServersMost) : p.Servers;

    private static int RowsOf(ServerFleetParameters p) => (int)Math.Min(MostOf(p), RowsMost);

    private static double SpreadOf(ServerFleetParameters p) => RowsOf(p) > 1 ? p.SpeedSpread : 0;
}
