using Microsoft.Extensions.Primitives;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Web.Pages;

/// <summary>The fields of the form What if. A field that is not filled in is empty.</summary>
/// <param name="Book">The name of a file, or the id of a run after <see cref="RunPrefix"/>.</param>
/// <param name="Lender">The name of a lender in the campaign.</param>
/// <param name="Subject">An asset, or a mode as "modes.NAME".</param>
/// <param name="Term">The term, as it follows the subject in a change.</param>
/// <param name="Value">The proposed value.</param>
public sealed record WhatIfChoice(string Book, string Lender, string Subject, string Term, string Value)
{
    internal const string RunPrefix = "run/";

    private const int MaxChanges = 32;
    private const int MaxFieldLength = 300;

    /// <summary>The protocol whose rules apply to a book without a campaign.</summary>
    public LendingProtocol Protocol { get; private init; }

    /// <summary>The other changes of the proposal, each as ASSET.TERM=VALUE.</summary>
    public IReadOnlyList<string> Changes { get; private init; } = [];

    /// <summary>Further changes as text, separated by semicolons. They can create an asset or a mode.</summary>
    public string More { get; private init; } = "";

    /// <summary>The accepted failure losses as ASSET=AMOUNT, separated by semicolons.</summary>
    public string Accept { get; private init; } = "";

    /// <summary>The oracles as FACTOR=TYPE, separated by semicolons.</summary>
    public string Oracles { get; private init; } = "";

    /// <summary>The limit on the VaR 95 of bad debt.</summary>
    public string MaxBadDebt { get; private init; } = "";

    /// <summary>The id of the chosen run, or null.</summary>
    public string? Run => Book.StartsWith(RunPrefix, StringComparison.Ordinal) ? Book[RunPrefix.Length..] : null;

    /// <summary>Reads the fields of a query or a form.</summary>
    /// <exception cref="GridException">There are too many values, or one is too long.</exception>
    internal static WhatIfChoice Read(Func<string, StringValues> getField)
    {
        string[] ReadAll(string name)
        {
            string[] values = [.. getField(name).OfType<string>().Select(value => value.Trim())];
            return values.Length <= MaxChanges && Array.TrueForAll(values, value => value.Length <= MaxFieldLength)
                ? values
                : throw new GridException(
                    GridErrorCode.Invalid, $"{name} takes at most {MaxChanges} values of {MaxFieldLength} characters");
        }

        string Get(string name) => ReadAll(name).FirstOrDefault("");
        var protocol = Array.Find(Enum.GetValues<LendingProtocol>(), known => known.ToString() == Get("protocol"));

        // A switch is chosen from a list, and any other value is typed.
        var given = Get("value").Length > 0 ? Get("value") : Get("state");

        // The button "Add another change" moves the change in the fields to the list.
        var isAdded = Get("add").Length > 0 && given.Length > 0;
        var value = isAdded ? "" : given;
        string[] moved = isAdded ? [$"{Get("subject")}.{Get("term")}={given}"] : [];
        return new WhatIfChoice(Get("book"), Get("lender"), Get("subject"), Get("term"), value)
        {
            Protocol = protocol,
            Changes = [.. ReadAll("change"), .. moved],
            More = Get("more"),
            Accept = Get("accept"),
            Oracles = Get("oracles"),
            MaxBadDebt = Get("maxBadDebt"),
        };
    }

    /// <summary>Returns the entries of a field that lists several.</summary>
    internal static string[] Split(string field) =>
        field.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
