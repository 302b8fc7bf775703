namespace ScenarioGrid.Models.Parts.Services;

/// <summary>
/// The infrastructure on which a system runs and from which it reads external data. It consists of one host, or two
/// hosts that must agree.
/// </summary>
/// <remarks>
/// <para>A host is healthy for the share h of the time, compromised for the share c and down for the share d.</para>
/// <code>
/// agree       = at least one host is up, and all hosts that are up report the same data
/// deceived    = all hosts that are up report false data
/// deceptions  = compromises per year with one host
///               sum over both hosts of h * takeovers * (c + d of the other) + outages * c of the other, with two
/// </code>
/// <para>An outage of the honest host leaves only the compromised one, so it also starts a deception.</para>
/// </remarks>
[Slot(
    "host",
    "Infrastructure on which the nodes run. An outage stops a feed, a sequencer, or a bridge and its watchers. A "
    + "takeover falsifies a feed's prices and robs a multisig or optimistic bridge, but harms no light client or "
    + "rollup. The watchers, provers and council of a rollup do not run on it.")]
[Slot(
    "secondHost",
    "Second provider of infrastructure, which the nodes use in addition to the first. They keep running while "
    + "either host is up, and pay both. A feed, a multisig bridge or an optimistic bridge stops while the two "
    + "disagree, and is deceived only if all hosts that are up are compromised.")]
public sealed class Hosting : Part
{
    /// <summary>Primary host.</summary>
    public HostPorts First { get; } = new("host", isUp: true, hostId: 0);

    /// <summary>Optional second host. Without it, the system trusts all data from the primary host.</summary>
    public HostPorts Second { get; } = new("secondHost", isUp: false, hostId: -1);

    /// <summary>Fees paid to the hosts. A host that is named twice is paid once.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> HostingCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Returns the paths on which at least one host is up.</summary>
    public Mask IsUp(int i) => First.IsUp[i] | Second.IsUp[i];

    /// <summary>Returns the paths on which at least one host is up and the hosts do not disagree.</summary>
    public Mask Agrees(int i) =>
        IsUp(i) & !(AreBothUp(i) & (First.IsReportingFalseData[i] ^ Second.IsReportingFalseData[i]));

    /// <summary>Returns the paths on which all hosts that are up report false data.</summary>
    public Mask IsDeceived(int i) => Agrees(i) & (First.IsReportingFalseData[i] | Second.IsReportingFalseData[i]);

    /// <summary>
    /// Returns the paths on which the system was deceived, including by a compromise of its only host that ended within
    /// the tick. One moment is enough to forge a transfer.
    /// </summary>
    public Mask WasDeceived(int i) => IsDeceived(i) | (First.HasReportedFalseData[i] & HasOneHost(i));

    /// <summary>Returns a price as the hosts report it, including any error from a compromise.</summary>
    public Vec GetReportedPrice(int i, Vec price)
    {
        var isDeceived = IsDeceived(i);
        if (isDeceived.None)
        {
            return price;
        }

        var logError = Vec.Select(First.IsReportingFalseData[i], First.PriceError[i], Second.PriceError[i]);
        return price * LaneMath.Exp(Vec.Where(isDeceived, logError));
    }

    /// <summary>Returns the expected number of times per year that the system begins to be deceived.</summary>
    public Vec DeceptionRate(int i)
    {
        var jointRate = GetJointRate(First, Second, i) + GetJointRate(Second, First, i);
        return Vec.Select(HasOneHost(i), First.Takeovers[i], jointRate);
    }

    /// <summary>
    /// Returns the paths on which a deception is not covered by the rate of <see cref="DeceptionRate"/>. This is the
    /// case if a shock has compromised a host. The rate covers all outages, including those that shocks cause.
    /// </summary>
    public Mask IsOutsideRate(int i) => First.IsAttacked[i] | Second.IsAttacked[i];

    /// <summary>Records and returns the hosting fees of the tick.</summary>
    public Vec Pay(int i) => HostingCost[i] = First.Price[i] + Vec.Where(!IsSameHost(i), Second.Price[i]);

    /// <summary>Returns the expected share of time in which all hosts are down.</summary>
    internal Vec GetDownShare(int i) => First.DownShare[i] * Vec.Select(HasOneHost(i), 1, Second.DownShare[i]);

    /// <summary>Returns the probability that an outage of all hosts lasts for some more seconds.</summary>
    internal Vec GetPersistence(int i, double seconds) => (First.DownShare[i] > 0).None
        ? 0
        : First.GetPersistence(i, seconds) * Vec.Select(HasOneHost(i), 1, Second.GetPersistence(i, seconds));

    /// <summary>Returns the route of false data, if a host is connected.</summary>
    internal IEnumerable<AttackRoute> GetRoutes(IWiredInstance self, double takes)
    {
        var hosts = self.GetTargets("host").Union(self.GetTargets("secondHost")).Select(host => host.Name).ToList();
        if (self.GetTargets("host") is [var first])
        {
            var needs = $"control of {string.Join(" and ", hosts)}";
            needs += hosts.Count > 1 ? ", or of one while the other is down" : "";
            yield return new AttackRoute("nodes", needs, takes, DeceptionRate(0)[0]);
        }
    }

    /// <summary>Returns the deceptions per year that begin when one of two hosts stops being healthy.</summary>
    private static Vec GetJointRate(HostPorts host, HostPorts other, int i)
    {
        var healthyShare = Vec.Max(1 - host.FalseDataShare[i] - host.DownShare[i], 0);
        var byTakeover = healthyShare * host.Takeovers[i] * (other.FalseDataShare[i] + other.DownShare[i]);
        return byTakeover + host.Outages[i] * other.FalseDataShare[i];
    }

    private Mask HasOneHost(int i) => (Second.HostId[i] < 0) | IsSameHost(i);

    private Mask AreBothUp(int i) => First.IsUp[i] & Second.IsUp[i];

    private Mask IsSameHost(int i) => Vec.Equal(First.HostId[i], Second.HostId[i]);
}
