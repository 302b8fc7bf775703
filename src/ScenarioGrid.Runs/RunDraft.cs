using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Runs;

/// <summary>The content with which a run folder begins.</summary>
/// <param name="manifest">The manifest, without its final id and its checksums.</param>
/// <param name="inputs">The campaign and its tables.</param>
/// <param name="columns">The meaning of the results, or null if the run's cluster has not stored it.</param>
internal sealed class RunDraft(RunManifest manifest, RunInputs inputs, RecordFile? columns)
{
    /// <summary>
    /// Creates the folder atomically. Other processes never see it incomplete, and only one of several that request
    /// the same name succeeds.
    /// </summary>
    /// <param name="root">The folder that contains the runs.</param>
    /// <param name="id">The name of the folder, or null for the campaign's name with the next free number.</param>
    /// <exception cref="RunFolderException">The folder exists.</exception>
    public (RunManifest Manifest, RunLock Lock) Publish(string root, string? id)
    {
        Directory.CreateDirectory(root);
        var draft = Path.Combine(root, $".{Guid.NewGuid():N}.partial");
        Directory.CreateDirectory(draft);
        RunLock? runLock = null;
        try
        {
            inputs.Write(draft);
            var guard = new EditGuard([], warn: _ => { });
            var files = new[] { columns }.OfType<RecordFile>()
                .ToDictionary(file => file.Name, file => file.Save(draft, AtomicFile.Write, guard));
            runLock = RunLock.Acquire(draft, manifest.Run);
            var name = ClaimName(root, id, manifest.Campaign, candidate =>
            {
                (manifest with { Run = candidate, Files = files }).Write(draft);
                runLock.MoveFolder(Path.Combine(root, candidate));
            });
            return (manifest with { Run = name, Files = files }, runLock);
        }
        catch
        {
            runLock?.Dispose();
            if (Directory.Exists(draft))
            {
                Directory.Delete(draft, recursive: true);
            }

            throw;
        }
    }

    /// <inheritdoc cref="RunFolder.CheckFreeId"/>
    public static void CheckFreeId(string root, string id)
    {
        RejectReserved(id);
        var path = Path.Combine(root, id);
        if (Path.Exists(path))
        {
            throw CreateTakenError(path, id);
        }
    }

    private static void RejectReserved(string name)
    {
        if (OperatingSystem.IsWindows() && SafeName.IsReservedOnWindows(name))
        {
            throw new RunFolderException($"Windows allows no folder named '{name}'; choose another name with --id");
        }
    }

    private static RunFolderException CreateTakenError(string path, string id) =>
        new($"{path} exists; choose another name with --id, or see its state with: scenariogrid show {id}")
        {
            IsIdTaken = true,
        };

    /// <summary>Moves a draft folder to the requested name or to the first free one, and returns that name.</summary>
    /// <param name="root">The folder that contains the runs.</param>
    /// <param name="id">The requested name, or null for the campaign's name with the next free number.</param>
    /// <param name="campaignName">The name of the campaign.</param>
    /// <param name="moveDraft">Moves the draft. A run folder is never empty, so moving onto one fails.</param>
    private static string ClaimName(string root, string? id, string campaignName, Action<string> moveDraft)
    {
        for (var number = 1; ; number++)
        {
            var name = id ?? SafeName.AppendNumber(campaignName, number);
            RejectReserved(name);
            var path = Path.Combine(root, name);
            if (id is null && Directory.Exists(path))
            {
                continue;
            }

            try
            {
                moveDraft(name);
                return name;
            }
            catch (IOException) when (Directory.Exists(path) || File.Exists(path))
            {
                if (id is not null)
                {
                    throw CreateTakenError(path, id);
                }
            }
        }
    }
}
