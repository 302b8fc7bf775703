using System.IO.Compression;
using System.Text;
using Microsoft.AspNetCore.Http;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The campaign of the page What if as a file that <c>scenariogrid run</c> accepts in any folder.</summary>
internal static class CampaignDownload
{
    private const string EditedName = "edited.yaml";

    /// <summary>Returns the text alone if it needs no other file or has an error, and otherwise an archive.</summary>
    public static IResult Create(WhatIfView view)
    {
        var text = view.Text;
        if (view.Campaign is not { } campaign || (campaign.Text == text && campaign.Tables.All.Count == 0))
        {
            return Results.File(Encoding.UTF8.GetBytes(text), "application/yaml", RunLayout.Campaign);
        }

        using var bytes = new MemoryStream();
        using (var archive = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            Add(archive, RunLayout.Campaign, Encoding.UTF8.GetBytes(campaign.Text));
            Add(archive, EditedName, Encoding.UTF8.GetBytes(text));
            foreach (var table in campaign.Tables.All)
            {
                Add(archive, $"{TableSet.FolderName}/{table.Hash}", table.Bytes.Span);
            }
        }

        return Results.File(bytes.ToArray(), "application/zip", $"{campaign.Name}.zip");
    }

    private static void Add(ZipArchive archive, string name, ReadOnlySpan<byte> content)
    {
        using var entry = archive.CreateEntry(name, CompressionLevel.Fastest).Open();
        entry.Write(content);
    }
}
