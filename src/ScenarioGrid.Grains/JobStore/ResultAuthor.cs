namespace ScenarioGrid.Grains.JobStore;

/// <summary>The name under which a shard records the silos that computed a result.</summary>
/// <remarks>
/// The author is normally one silo. If other silos computed partitions or ranges without verification, the author is
/// joint and names all of them.
/// </remarks>
internal static class ResultAuthor
{
    private const char Separator = '+';

    /// <summary>Returns the author of a result.</summary>
    /// <param name="silo">The silo that held the task.</param>
    /// <param name="contributors">The other silos that computed unverified parts.</param>
    public static string Create(string silo, IEnumerable<string> contributors) =>
        string.Join(Separator, contributors.Order(StringComparer.Ordinal).Prepend(silo));

    /// <summary>Returns true if an author consists of several silos.</summary>
    public static bool IsJoint(string author) => author.Contains(Separator, StringComparison.Ordinal);

    /// <summary>Returns true if an author includes one of these silos.</summary>
    public static bool IncludesAny(string author, IReadOnlySet<string> silos) =>
        silos.Count > 0 && author.Split(Separator).Any(silos.Contains);
}
