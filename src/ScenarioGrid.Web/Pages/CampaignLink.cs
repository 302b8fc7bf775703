namespace ScenarioGrid.Web.Pages;

/// <summary>A file, a run or an example that the page What if can open.</summary>
/// <param name="Group">The heading under which it is listed.</param>
/// <param name="Source">The value of <see cref="WhatIfChoice.Source"/>.</param>
/// <param name="Name">Its name.</param>
/// <param name="Question">The question that it asks, or an empty text.</param>
public sealed record CampaignLink(string Group, string Source, string Name, string Question = "");
