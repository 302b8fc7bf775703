using System.IO.Enumeration;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The names that address a group, such as "pool-*" and "pool-*.refillTime".</summary>
/// <remarks>The owner of a name is its part before the first dot. There, <c>*</c> matches any text.</remarks>
public static class NamePattern
{
    private const int MaxLength = 64;

    /// <summary>Returns true if the owner of a name is a pattern. A product, such as "2*loss", is not one.</summary>
    public static bool IsGroup(string name) =>
        name.Contains('*', StringComparison.Ordinal) && (name[0] == '*' || char.IsAsciiLetter(name[0]))
        && GetOwner(name) is { Length: <= MaxLength } owner && owner.Contains('*', StringComparison.Ordinal)
        && owner.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-' or '*');

    /// <summary>Returns true if the owner of a name is an instance, or a group that contains it.</summary>
    public static bool Addresses(string name, string instance) =>
        IsGroup(name) ? Matches(GetOwner(name), instance) : GetOwner(name) == instance;

    /// <summary>Returns true if a name is a key such as "pool-a.fee", or that key of a group with its owner.</summary>
    public static bool Covers(string name, string key) =>
        GetField(name) == GetField(key) && Addresses(name, GetOwner(key));

    /// <summary>Returns a name with its owner replaced by an instance.</summary>
    public static string WithOwner(string name, string instance) => instance + name[GetOwner(name).Length..];

    internal static string GetOwner(string name)
    {
        WorkBudget.Check();
        return name.Split('.', 2)[0];
    }

    /// <summary>Returns the part of a name after its owner, which may be empty.</summary>
    internal static string GetField(string name) => name.Split('.', 2) is [_, var field] ? field : "";

    internal static bool Matches(string pattern, string text)
    {
        WorkBudget.Check();
        return FileSystemName.MatchesSimpleExpression(pattern, text, ignoreCase: false);
    }
}
