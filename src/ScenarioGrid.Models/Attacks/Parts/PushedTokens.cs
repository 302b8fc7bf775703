namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>The tokens from an upward push that an attacker pledges instead of selling them back.</summary>
/// <param name="Value">Their value at the fair price.</param>
/// <param name="Forgone">The amount by which selling them back would have yielded more than that.</param>
internal readonly record struct PushedTokens(Vec Value, Vec Forgone);
