using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>A statement about a result must follow the slots of the system that ran, not those in the file.</summary>
public partial class WiredSystemTests
{
    /// <summary>The types that describe the file, or what all its configurations have in common.</summary>
    private static readonly string[] OfTheFile = ["Assumption", "EventReplay", "InputsSection", "SettingsText"];

    /// <summary>The types that only receive instances whose slots are already resolved.</summary>
    private static readonly string[] OfResolvedInstances =
    [
        "FreeCreditReview", "InstanceLoss", "LossCoverage", "SpreadChart", "TacticSpace", "TheftSummary",
        "UnusedAlternatives",
    ];

    [Fact]
    public void Analyses_and_reports_ask_the_wired_system_for_the_slots_of_an_instance() => Violations.AssertNone(
        from project in (string[])["Analysis", "Reporting"]
        from file in Repository.Files($"src/ScenarioGrid.{project}", ".cs")
        where !OfTheFile.Concat(OfResolvedInstances).Contains(Path.GetFileNameWithoutExtension(file))
        where InstanceSlots().IsMatch(SourceText.RemoveCommentsAndLiterals(Repository.Read(file)))
        select $"{file} reads InstanceSpec.Slots, which a sweep or a stress case can replace; use WiredSystem");

    /// <summary>Matches a member named Slots, unless it lists the slots of a kind or of a route.</summary>
    [GeneratedRegex(@"(?<!\b([kK]ind|multiAsset|Route!?|WellKnownNames))\.Slots\b")]
    private static partial Regex InstanceSlots();
}
