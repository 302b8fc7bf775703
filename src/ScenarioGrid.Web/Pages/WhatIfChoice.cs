using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Primitives;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Web.Pages;

/// <summary>The fields of the page What if. A field that is not filled in is empty.</summary>
/// <remarks>
/// The state of the page is the text of its campaign. A request also has the edits that are not in that text yet. The
/// answer has the text with all valid ones, which the browser adopts. Only for the files of a book, the text is written
/// again from the changes on Book, until the first edit on another tab.
/// </remarks>
/// <param name="Source">A file, a run after <see cref="RunPrefix"/>, or an example after <see cref="ExamplePrefix"/>.
/// </param>
/// <param name="Lender">The name of a lender in the campaign.</param>
/// <param name="Subject">An asset of its book, or a mode as "modes.NAME".</param>
/// <param name="Term">The term, as it follows the subject in a change.</param>
public sealed partial record WhatIfChoice(string Source, string Lender, string Subject, string Term)
{
    internal const string RunPrefix = "run/";
    internal const string ExamplePrefix = "example/";
    internal const int MaxFieldLength = 300;

    /// <summary>The protocol of a link that names none. It must be one that the form can post back.</summary>
    internal const LendingProtocol DefaultProtocol = LendingProtocol.AaveV3;

    private const int HashBytes = 8;
    private const int MaxChanges = 32;
    private const int MaxEdits = 64;

    /// <summary>The start of the name of each field of an edit. The name of an input may follow.</summary>
    private static readonly Dictionary<EditKind, string> Prefixes = new()
    {
        [EditKind.Today] = "set.", [EditKind.Proposed] = "propose.", [EditKind.Tried] = "try.",
        [EditKind.Reviewed] = "reviewed", [EditKind.Settled] = "settled", [EditKind.Limit] = "limit",
    };

    /// <summary>The name of the open tab.</summary>
    public string Tab { get; private init; } = "";

    /// <summary>The text of the campaign if the user has edited it, and otherwise null.</summary>
    public string? EditedText { get; internal init; }

    /// <summary>True if the edited text is in the fragment of the URL, which only the browser can read.</summary>
    public bool AwaitsText { get; private init; }

    /// <summary>The hash that the campaign with its files must have, or an empty text.</summary>
    public string Fingerprint { get; private init; } = "";

    /// <summary>The edits on Inputs and the accepted remedies that are not in the text.</summary>
    public IReadOnlyList<WhatIfEdit> Edits { get; init; } = [];

    /// <summary>The protocol whose rules apply to a book without a campaign.</summary>
    public LendingProtocol Protocol { get; private init; }

    /// <summary>The changes to the book, each as ASSET.TERM=VALUE. An empty value withdraws a change.</summary>
    public IReadOnlyList<string> Changes { get; private init; } = [];

    /// <summary>Further changes as text, separated by semicolons. They can create an asset or a mode.</summary>
    public string More { get; private init; } = "";

    /// <summary>The id of the chosen run, or null.</summary>
    public string? Run => Source.StartsWith(RunPrefix, StringComparison.Ordinal) ? Source[RunPrefix.Length..] : null;

    /// <summary>True if the request changes the book.</summary>
    internal bool ChangesBook => Changes.Count + More.Length > 0;

    /// <summary>The changes in <see cref="More"/>.</summary>
    internal IEnumerable<string> MoreChanges =>
        More.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(ToFileSyntax);

    /// <summary>Returns the fields after the changes to the book have become part of a text.</summary>
    internal WhatIfChoice Adopt(string text) => this with { EditedText = text, Changes = [], More = "" };

    /// <summary>Returns the name of the field of an edit.</summary>
    internal static string GetFieldName(EditKind kind, string input) => Prefixes[kind] + input;

    /// <summary>Returns the last of the changes to each term.</summary>
    internal static string[] KeepLatest(IEnumerable<string> changes) =>
        [.. changes.GroupBy(change => change.Split('=')[0].Trim(), (_, same) => same.Last())];

    /// <summary>Returns the hash by which a later request shows that a text was not edited.</summary>
    internal static string ComputeHash(string text) =>
        Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(text.ReplaceLineEndings("\n"))), 0, HashBytes);

    /// <summary>Reads the fields of a query or a form.</summary>
    /// <exception cref="GridException">There are too many values, or one is too long.</exception>
    internal static WhatIfChoice Read(IEnumerable<KeyValuePair<string, StringValues>> request)
    {
        var fields = request.ToDictionary();
        string[] ReadAll(string name)
        {
            string[] values = [.. fields.GetValueOrDefault(name).OfType<string>().Select(value => value.Trim())];
            return values.Length <= MaxChanges && Array.TrueForAll(values, value => value.Length <= MaxFieldLength)
                ? values
                : throw new GridException(
                    GridErrorCode.Invalid, $"{name} takes at most {MaxChanges} values of {MaxFieldLength} characters");
        }

        string Get(string name) => ReadAll(name).FirstOrDefault("");
        var protocols = Enum.GetValues<LendingProtocol>().Where(known => known != LendingProtocol.Unknown);
        var text = ((string?)fields.GetValueOrDefault("text"))?.ReplaceLineEndings("\n");
        IEnumerable<WhatIfEdit> ReadEdits(EditKind kind)
        {
            var names = fields.Keys.Where(name => name.StartsWith(Prefixes[kind], StringComparison.Ordinal));
            return names
                .SelectMany(ReadAll, (name, value) => new WhatIfEdit(kind, name[Prefixes[kind].Length..], value))
                .Select(edit => edit.Name.Length > 0 ? edit with { Value = ToFileSyntax(edit.Value) } : edit);
        }

        WhatIfEdit[] edits = [.. Prefixes.Keys.SelectMany(ReadEdits).Distinct()];

        // A link can give the value of the chosen term separately.
        var typed = ReadAll("value").Concat(ReadAll("state")).Where(value => value.Length > 0)
            .Select(value => $"{Get("subject")}.{Get("term")}={value}");
        return new WhatIfChoice(Get("source"), Get("lender"), Get("subject"), Get("term"))
        {
            Tab = Get("tab"),
            EditedText = text is null || ComputeHash(text) == Get("opened") ? null : text,
            AwaitsText = text is null && Get("edited").Length > 0,
            Fingerprint = Get("fingerprint"),
            Edits = edits.Length <= MaxEdits
                ? edits
                : throw new GridException(GridErrorCode.Invalid, $"a request takes at most {MaxEdits} edits"),
            Protocol = protocols.FirstOrDefault(known => known.ToString() == Get("protocol"), DefaultProtocol),
            Changes = KeepLatest(ReadAll("change").Concat(typed).Select(ToFileSyntax)),
            More = Get("more"),
        };
    }

    /// <summary>Rewrites a number as reports print it, such as "70,000" or "$12M", for a campaign file.</summary>
    internal static string ToFileSyntax(string text)
    {
        var plain = GroupedDigits().Replace(text, match => match.Value.Replace(",", "", StringComparison.Ordinal));
        return Dollars().Replace(plain, "$1 USD").Replace('\u2212', '-').Replace('\u00a0', ' ');
    }

    [GeneratedRegex("(?<![0-9.,])[1-9][0-9]{0,2}(,[0-9]{3})+(?![0-9,])")]
    private static partial Regex GroupedDigits();

    [GeneratedRegex(@"\$([0-9.]+[kMB]?)")]
    private static partial Regex Dollars();
}
