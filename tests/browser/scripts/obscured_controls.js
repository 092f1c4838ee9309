(() => {
    const missed = [];
    const seen = e => e.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    const all = document.querySelectorAll('a[href], button, summary, select, input');
    for (const thing of [...all].filter(seen)) {
        if (thing.disabled || thing.matches('.skip, [type=file], .visually-hidden, [inert] *')) continue;
        // The heading inside a fold is visually hidden, because its summary shows the same title.
        if (thing.closest('.deeper > .prose > h2')?.offsetHeight < 2) continue;
        thing.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
        const place = thing.getClientRects()[0];
        if (!place || place.width < 2 || place.height < 2) continue;
        const hit = document.elementFromPoint(place.left + place.width / 2, place.top + place.height / 2);
        const label = thing.closest('label');
        if (!hit || thing.contains(hit) || hit.contains(thing) && hit === label || label?.contains(hit)) continue;
        missed.push(`${thing.outerHTML.slice(0, 120)} lies under ${hit.outerHTML.slice(0, 80)}`);
    }
    return missed.slice(0, 10);
})()
