namespace ScenarioGrid.Models.Parts.Services;

/// <summary>
/// The infrastructure on which a system runs and from which it reads external data. It consists of one host, or two
/// hosts that must agree.
/// </summary>
/// <remarks>
/// <code>
/// agree       = at least one host is up, and all hosts that are up report the same data
/// deceived    = all hosts that are up report false data
/// deceptions  = compromises per year with one host
///               compromises per year that occur while the other host is compromised, with two hosts
/// </code>
/// </remarks>
[Slot("host", "Infrastructure on which the nodes run, and whose outages and takeovers they share.")]
[Slot("secondHost", "Second provider of infrastructure, which the nodes use in addition to the first.")]
public sealed class Hosting : Part
{
    /// <summary>Primary host.</summary>
    public HostPorts First { get; } = new("host", isUp: true, falseShare: 0, hostId: 0);

    /// <summary>Optional second host. Without it, the system trusts all data from the primary host.</summary>
    public HostPorts Second { get; } = new("secondHost", isUp: false, falseShare: 1, hostId: -1);

    /// <summary>Fees paid to the hosts. A host that is named twice is paid once.</summary>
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
    public Mask WasDeceived(int i) =>
        IsDeceived(i) | (First.HasReportedFalseData[i] & ((Second.HostId[i] < 0) | IsSameHost(i)));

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

    /// <summary>Returns the expected number of times per year that all hosts are compromised at once.</summary>
    public Vec DeceptionRate(int i)
    {
        var jointRate = First.Takeovers[i] * Second.FalseDataShare[i] + Second.Takeovers[i] * First.FalseDataShare[i];
        return Vec.Select(IsSameHost(i), First.Takeovers[i], jointRate);
    }

    /// <summary>
    /// Returns the paths on which a deception is not covered by the rate of <see cref="DeceptionRate"/>. This is the
    /// case if a shock has compromised a host, or if one of two hosts is down.
    /// </summary>
    public Mask IsOutsideRate(int i)
    {
        var isAttacked = First.IsAttacked[i] | Second.IsAttacked[i];
        var hasTwoHosts = (Second.HostId[i] >= 0) & !IsSameHost(i);
        return isAttacked | (hasTwoHosts & !AreBothUp(i));
    }

    /// <summary>Records and returns the hosting fees of the tick.</summary>
    public Vec Pay(int i) => HostingCost[i] = First.Price[i] + Vec.Where(!IsSameHost(i), Second.Price[i]);

    /// <summary>Returns the route of false data, if a host is connected.</summary>
    internal IEnumerable<AttackRoute> GetRoutes(IWiredInstance self, double takes)
    {
        var hosts = self.GetTargets("host").Union(self.GetTargets("secondHost")).Select(host => host.Name).ToList();
        if (self.GetTargets("host") is [var first])
        {
            var needs = $"control of {string.Join(" and ", hosts)}";
            yield return new AttackRoute("nodes", needs, takes, DeceptionRate(0)[0])
            {
                Trigger = new RouteTrigger(first.Name, "compromised"),
            };
        }
    }

    private Mask AreBothUp(int i) => First.IsUp[i] & Second.IsUp[i];

    private Mask IsSameHost(int i) => Vec.Equal(First.HostId[i], Second.HostId[i]);
}
