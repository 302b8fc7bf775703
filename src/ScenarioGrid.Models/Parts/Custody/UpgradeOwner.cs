namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of <see cref="UpgradeOwner"/>.</summary>
public sealed record OwnerParameters : PartParameters
{
    /// <summary>True if no key can upgrade the contracts or change their limits. It excludes a council.</summary>
    public bool Immutable { get; init; }
}

/// <summary>The party that can upgrade the contracts which hold the funds.</summary>
/// <remarks>
/// <code>
/// owner  = none if immutable, else the council, else the signers
/// stolen = all value      per hostile upgrade, regardless of outflow limits and pauses
/// </code>
/// <para>If there are neither signers nor a council, no upgrade is simulated, and its rate is unknown.</para>
/// </remarks>
[Slot(Slot, "Owner of the contracts, whose hostile upgrade takes everything. Without it, any signers own them.")]
public sealed class UpgradeOwner(OwnerParameters p) : Part
{
    internal const string Slot = "council";

    internal const string RouteName = "upgrade";

    private const string Remedy = "name the holders of the upgrade keys in 'council', or write 'immutable: true'";

    /// <summary>True if a council is connected.</summary>
    public FlagLane HasCouncil { get; } = FlagLane.Input("council.canUpgrade", fallback: false);

    /// <summary>Successful hostile upgrades per year.</summary>
    public Lane<PerYear> CaptureRate { get; } = Lane.Input<PerYear>("council.captureRate", fallback: 0);

    /// <summary>Hostile upgrades that took effect in the last tick.</summary>
    public Lane<Count> Captures { get; } = Lane.Input<Count>("council.captures", fallback: 0);

    /// <summary>True if a shock caused the hostile upgrade, which is then not part of the annual rate.</summary>
    public FlagLane IsStagedCapture { get; } = FlagLane.Input("council.isStagedCapture", fallback: false);

    /// <summary>Value that an attacker who holds the council's keys can steal.</summary>
    public Lane<Usd> Secured { get; } = Lane.Push<Usd>("council.secured");

    /// <summary>Returns the paths on which the signers own the contracts.</summary>
    public Mask IsSigners(int i) => !HasCouncil[i] & !p.Immutable;

    /// <summary>Returns the paths on which a hostile upgrade takes effect.</summary>
    public Mask IsCaptured(int i) => (Captures[i] > 0) & !p.Immutable;

    /// <summary>Returns the exact figures of a kind whose only quorum is that of its owner.</summary>
    internal static IEnumerable<ExactFigure> GetFigures(IWiredInstance self, IAttackRoutes routes) =>
    [
        ExactFigure.ForAnnualLoss(() => routes.GetRoutes(self)) with { Remedy = Remedy },
        ExactFigure.ForQuorumLoss(
            () => routes.GetRoutes(self).FirstOrDefault(r => r.IsLostQuorum) is { } upgrade ? upgrade.Takes : 0),
    ];

    /// <summary>Returns the route of a hostile upgrade, unless the contracts are immutable.</summary>
    internal IEnumerable<AttackRoute> GetRoutes(IWiredInstance self, double value)
    {
        if (p.Immutable)
        {
            return [];
        }

        var route = new AttackRoute(RouteName, "the owner's keys", value, AnnualRate: null) { IsLostQuorum = true };
        var rate = CaptureRate[0][0];
        return self.GetTargets(Slot) switch
        {
            [] => [route with { Note = $"The owner is not stated, so no upgrade is simulated; {Remedy}." }],
            [{ Parameters: IUpgradeAuthority authority }] => [authority.GetUpgradeRoute(value, rate)],
            _ => [route with { AnnualRate = rate }],
        };
    }
}
