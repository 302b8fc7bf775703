using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The checks that a snapshot must pass before it is stored.</summary>
internal static partial class SnapshotRules
{
    private const int MaxDefinitionBytes = 64 * 1024;
    private const int MaxDescriptionLength = 4000;
    private const int MaxWarnings = 100;
    private const int MaxWarningLength = 2000;
    private const int MaxNoteBytes = 60 * 1024;
    private const int MaxVenues = 32;

    /// <summary>The time by which the clock of a chain or a client may be ahead of the silo's.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(15);

    /// <summary>Checks everything but the parameters and tables, and returns the kind.</summary>
    /// <exception cref="GridException">INVALID.</exception>
    public static ComponentKind Check(SnapshotContent content, ComponentCatalog catalog, DateTimeOffset now)
    {
        Require(content is { Definition.Length: > 0 }, "a snapshot needs a definition");
        Require(Encoding.UTF8.GetByteCount(content.Definition) <= MaxDefinitionBytes,
            "the definition is larger than 64 KiB; move its data into tables");
        CheckNotes(content.Description ?? "", content.Warnings ?? []);
        Require(content.DataTime > DateTimeOffset.UnixEpoch, "a snapshot needs the time of its data");
        Require(content.DataTime <= now + ClockTolerance,
            $"the time of the data, {Format(content.DataTime)}, is in the future; the silo's time is {Format(now)}");
        Require(content.Block is null || IsValid(content.Block),
            "a block needs a positive chain id, a number, and a hash of 0x and 64 hexadecimal digits");
        var problems = new DiagnosticBag();
        var kind = InstanceDefinition.ReadKind(content.Definition, catalog, problems)
            ?? throw Invalid(problems.ToString());
        InstanceLinks.Check(content, GetCategory(kind));
        if (content.Venues is { } venues)
        {
            CheckVenues(venues, kind);
        }

        return kind;
    }

    /// <summary>Checks the parameters and the tables.</summary>
    /// <exception cref="GridException">INVALID.</exception>
    public static InstanceSpec Bind(SnapshotContent content, TableSet tables, ComponentCatalog catalog)
    {
        var problems = new DiagnosticBag();
        return InstanceDefinition.Bind(content.Definition, tables, catalog, problems)
            ?? throw Invalid(problems.ToString());
    }

    /// <summary>Computes the hash of a snapshot. It omits the description, which names the block.</summary>
    public static string ComputeHash(SnapshotContent content)
    {
        var addresses = content.Addresses?.OrderBy(token => token.Key, StringComparer.Ordinal).ToArray();
        object?[] parts =
            [CanonicalText.From(content.Definition), content.Warnings ?? [], InstanceLinks.From(content), addresses];
        parts = [.. parts, .. content.Venues ?? []];
        return Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(parts)));
    }

    /// <summary>Returns the type of grain that holds instances of a kind.</summary>
    public static InstanceCategory GetCategory(ComponentKind kind) => kind.Family switch
    {
        Family.Venues or Family.Routes => InstanceCategory.Venue,
        Family.Balancers when RouterVenues.IsRouter(kind) => InstanceCategory.Venue,
        Family.Bridges => InstanceCategory.Bridge,
        Family.Governance when kind.IndexOf("signers") >= 0 => InstanceCategory.Bridge,
        _ => InstanceCategory.Protocol,
    };

    public static string Format(DateTimeOffset time) =>
        FormattableString.Invariant($"{time.UtcDateTime:yyyy-MM-ddTHH:mm:ss}Z");

    public static void Require(bool condition, string problem)
    {
        if (!condition)
        {
            throw Invalid(problem);
        }
    }

    public static GridException Invalid(string problem) => new(GridErrorCode.Invalid, problem);

    /// <summary>Returns true if a text can be the name of a registered instance.</summary>
    public static bool IsName(string? text) => text is not null && NamePattern().IsMatch(text);

    private static void CheckVenues(string[] venues, ComponentKind kind)
    {
        Require(RouterVenues.IsRouter(kind), $"{kind.NameWithArticle} is no router, so its snapshot has no venues");
        Require(venues.Length is > 0 and <= MaxVenues, $"a registered router has 1 to {MaxVenues} venues");
        foreach (var (index, venue) in venues.Index())
        {
            Require(IsName(venue), $"the venue {Diagnostic.Quote(venue ?? "")} cannot be a registered instance; list "
                + "the venues by the names under which you push them");
            Require(Array.IndexOf(venues, venue) == index, $"the router lists {venue} twice; remove one");
        }
    }

    private static bool IsValid(SnapshotBlock block) =>
        block is { ChainId: > 0, Number: >= 0, Hash: not null } && BlockHash().IsMatch(block.Hash);

    private static void CheckNotes(string description, string[] warnings)
    {
        Require(description.Length <= MaxDescriptionLength, "the description has more than 4,000 characters");
        Require(warnings.Length <= MaxWarnings && warnings.All(text => text is { Length: > 0 and <= MaxWarningLength }),
            "a snapshot takes at most 100 warnings, each of 1 to 2,000 characters");
        var text = description + string.Concat(warnings);
        Require(Encoding.UTF8.GetByteCount(text) <= MaxNoteBytes, "the description and warnings exceed 60 KiB");
        Require(!text.Any(c => char.IsControl(c) && c is not ('\n' or '\t')) && SpecText.IndexOfControl(text) < 0,
            "the description or a warning contains a control character");
    }

    [GeneratedRegex(@"\A[a-z0-9][a-z0-9-]{0,63}\z")]
    private static partial Regex NamePattern();

    [GeneratedRegex(@"\A0x[0-9a-fA-F]{64}\z")]
    private static partial Regex BlockHash();
}
