using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Primitives;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Web.Pages;

/// <summary>The fields of the page What if. A field that is not filled in is empty.</summary>
/// <remarks>
/// The state of the page is the text of its campaign. The fields of Inputs and Book describe the latest edit of that
/// text. The browser adopts the resulting text, and clears these fields, when the user edits on another tab.
/// </remarks>
/// <param name="Source">A file, a run after <see cref="RunPrefix"/>, or an example after <see cref="ExamplePrefix"/>.
/// </param>
/// <param name="Lender">The name of a lender in the campaign.</param>
/// <param name="Subject">An asset of its book, or a mode as "modes.NAME".</param>
/// <param name="Term">The term, as it follows the subject in a change.</param>
/// <param name="Value">The proposed value of the term.</param>
public sealed partial record WhatIfChoice(string Source, string Lender, string Subject, string Term, string Value)
{
    internal const string RunPrefix = "run/";
    internal const string ExamplePrefix = "example/";
    internal const string InputPrefix = "set.";

    /// <summary>The protocol of a link that names none. It must be one that the form can post back.</summary>
    internal const LendingProtocol DefaultProtocol = LendingProtocol.AaveV3;

    private const int HashBytes = 8;
    private const int MaxChanges = 32;
    private const int MaxFieldLength = 300;

    /// <summary>The name of the open tab.</summary>
    public string Tab { get; private init; } = "";

    /// <summary>The text of the campaign if the user has edited it, and otherwise null.</summary>
    public string? EditedText { get; private init; }

    /// <summary>True if the edited text is in the fragment of the URL, which only the browser can read.</summary>
    public bool AwaitsText { get; private init; }

    /// <summary>The hash that the campaign with its files must have, or an empty text.</summary>
    public string Fingerprint { get; private init; } = "";

    /// <summary>The new values of the campaign's inputs by name.</summary>
    public IReadOnlyDictionary<string, string> Inputs { get; private init; } = new Dictionary<string, string>();

    /// <summary>The protocol whose rules apply to a book without a campaign.</summary>
    public LendingProtocol Protocol { get; private init; }

    /// <summary>The other changes to the book, each as ASSET.TERM=VALUE.</summary>
    public IReadOnlyList<string> Changes { get; private init; } = [];

    /// <summary>Further changes as text, separated by semicolons. They can create an asset or a mode.</summary>
    public string More { get; private init; } = "";

    /// <summary>The id of the chosen run, or null.</summary>
    public string? Run => Source.StartsWith(RunPrefix, StringComparison.Ordinal) ? Source[RunPrefix.Length..] : null;

    /// <summary>All changes to the book, each as ASSET.TERM=VALUE.</summary>
    internal string[] BookChanges
    {
        get
        {
            string[] typed = Value.Length > 0 ? [$"{Subject}.{Term}={Value}"] : [];
            var more = More.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            return [.. Changes.Concat(typed).Concat(more).Select(ToFileSyntax)];
        }
    }

    /// <summary>Returns the fields after the changes to the book have become part of a text.</summary>
    internal WhatIfChoice Adopt(string text) => this with { EditedText = text, Changes = [], Value = "", More = "" };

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
        var inputs = fields.Keys.Where(name => name.StartsWith(InputPrefix, StringComparison.Ordinal));

        // A switch is chosen from a list, and any other value is typed.
        var value = Get("value").Length > 0 ? Get("value") : Get("state");
        return new WhatIfChoice(Get("source"), Get("lender"), Get("subject"), Get("term"), value)
        {
            Tab = Get("tab"),
            EditedText = text is null || ComputeHash(text) == Get("opened") ? null : text,
            AwaitsText = text is null && Get("edited").Length > 0,
            Fingerprint = Get("fingerprint"),
            Inputs = inputs.ToDictionary(name => name[InputPrefix.Length..], name => ToFileSyntax(Get(name))),
            Protocol = protocols.FirstOrDefault(known => known.ToString() == Get("protocol"), DefaultProtocol),
            Changes = ReadAll("change"),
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
