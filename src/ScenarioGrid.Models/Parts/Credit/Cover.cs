namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>What the users of a protocol are short of, and what somebody who covers it pays them.</summary>
public sealed class Cover : Part
{
    /// <summary>Money paid to make them whole.</summary>
    public Lane<Usd> CoverPaid { get; } = Lane.Inbox<Usd>();

    /// <summary>Money that stands ready for it: who counts on it does not run.</summary>
    public Lane<Usd> CoverLeft { get; } = Lane.Inbox<Usd>();

    /// <summary>Claims of users that nothing stands behind, as far as it is known; at the end all of them.</summary>
    [Bounds(0)] public Lane<Usd> Shortfall { get; } = Lane.Output<Usd>();
}
