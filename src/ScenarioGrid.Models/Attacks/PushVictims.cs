namespace ScenarioGrid.Models.Attacks;

/// <summary>What a push gains besides the victims in the slots of its attack.</summary>
/// <param name="Attacks">An attack on each further victim, and the share of the push that this victim sees.</param>
/// <param name="Loans">The loans of the asset that a downward push makes cheap.</param>
internal sealed record PushVictims(
    IEnumerable<(IWiredInstance Attack, double PassThrough)> Attacks, IReadOnlyList<UnderpricedLoan> Loans)
{
    /// <summary>No further victim.</summary>
    public static PushVictims None { get; } = new([], []);
}
