namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>
/// Ports through which a protocol reports its users' shortfall and receives compensation from an insurer.
/// </summary>
public sealed class InsuranceCover : Part
{
    /// <summary>Compensation paid to the protocol's users in this tick.</summary>
    public Lane<Usd> CoverPaid { get; } = Lane.Inbox<Usd>();

    /// <summary>Remaining insurance cover. Users do not withdraw in panic because of a loss that is covered.</summary>
    public Lane<Usd> CoverLeft { get; } = Lane.Inbox<Usd>();

    /// <summary>
    /// Known user claims that are not backed by assets. At the end of the run it includes all unbacked claims.
    /// </summary>
    [Bounds(0)] public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>();
}
